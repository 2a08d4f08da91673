# Finds the programs in a command line. A word is taken for a program only if all before it is
# understood, because any other word might be a password.

my $EXPANSION = qr/\\.|`[^`]*`|\$\([^()]*\)|\$\(\([^()]*\)\)|\$\{[^{}]*\}|\$(?![({])/;
my $QUOTED    = qr/'[^']*'|"(?:$EXPANSION|[^"\\`\$])*+"/;
my $WORD      = qr/(?!#)(?:$EXPANSION|$QUOTED|[<>]&|&>|[^\s;&|()'"\\`\$])++(?![^\s;&|)])/;

# These programs run another. `flags` are their options without a value, and `valued` those with one.
# `operand` is true if a word, such as a lock file, precedes the program. `shell` is true if -c takes a command.
my %WRAPPERS = (
	map({ $_ => {} } qw(! { if then else exec nohup setsid time chronic cronic run-one)),
	map({ $_ => { flags => '-[elux]+', shell => 1 } } qw(sh bash dash)),
	map({ $_ => { flags => '-[lmp]?|--login', valued => '-[sgu]|--shell|--user', operand => 1, shell => 1 } } qw(su runuser)),
	map({ $_ => { flags => '-[EHin]+', valued => '-[EHin]*[ug]|--user|--group' } } qw(sudo doas)),
	env     => { flags => '-i?', valued => '-[uC]' },
	flock   => { flags => '-[nxseoF]+|--nonblock|--nb', valued => '-[nxse]*[wE]|--wait|--timeout', operand => 1, shell => 1 },
	ionice  => { flags => '-t', valued => '-[cn]|--class' },
	nice    => { flags => '--?\d+', valued => '-n|--adjustment' },
	timeout => { flags => '--foreground|--preserve-status', valued => '-[ks]|--signal|--kill-after', operand => 1 },
	php     => { flags => '-[fq]', valued => '-[cd]|--define' },
	python3 => { flags => '-[uBOm]' },
);

my $TEST        = qr/test|\[+|command|which|mountpoint|pgrep|pidof|grep|ping6?|nc|on_ac_power|expr/;
my $PREPARATION = qr/$TEST|cd|sleep|export|source|\.|set|umask|mkdir|mount|echo|date/;

# Remove the quotes from the path of a program, unless they seem to enclose its arguments too.
sub unquote_path {
	my ($word) = @_;
	my $path = $word =~ tr/"'\\//dr;
	my $is_path = $path =~ m{^[/~.\$](?:[\w./+{}-]| \w)*$};
	return $is_path ? $path : $word;
}

# True if a word is evidently a program: a path from a known directory, or the name of an installed program.
sub is_evident_program {
	my ($word) = @_;
	return 1 if $word =~ m{^(?:\.|~|\$HOME|\$\{HOME\})/};
	if (my ($top) = $word =~ m{^(/\w+)/}) {
		return -d $top;
	}
	return $word !~ m{/} && grep { lstat "$_/$word" } map { ("${_}bin", "${_}sbin") } '/usr/', '/usr/local/', '/';
}

# Return the steps of a simple command. There are several if it passes a command line to a shell.
# A word that follows a value may be the rest of a password whose quotes were forgotten.
sub unwrap {
	my ($follows_value, @words) = @_;
	my ($program, $is_printable, $follows_empty_value, $wrapper, $needs_operand);
	while (defined(my $word = shift @words)) {
		if ($wrapper && $word =~ /^-/) {
			if ($wrapper->{shell} && $word =~ /^-[elux]*c$/) {
				my ($script) = ($words[0] // '') =~ m{^(?|'([^']*)'|"([^"\\]*)"|([\w./-]+))$} or last;
				return steps_of($script);
			}
			next if $word eq '--' || $wrapper->{flags} && $word =~ /^(?:$wrapper->{flags})$/;
			last unless $wrapper->{valued} && $word =~ /^($wrapper->{valued})(.*)/;
			$needs_operand = 0 if $1 eq '-u' || $1 eq '--user';
			shift @words if $2 eq '';
		} elsif ($needs_operand) {
			$needs_operand = 0;
		} elsif ($word =~ /^["']?[A-Za-z_]\w*=(.*)/) {
			# In "PASSWORD= a", the blank is probably a mistake.
			$follows_empty_value = $1 eq '';
			$follows_value       = 1;
		} else {
			$is_printable  = !$follows_empty_value && unquote_path($word) =~ m{^[\w./+~\${}-]+$};
			$is_printable  = 0 if $follows_value && !is_evident_program(unquote_path($word));
			$program       = base_name(unquote_path($word));
			$wrapper       = $WRAPPERS{$program} or last;
			$needs_operand = $wrapper->{operand};
		}
	}
	return () if !defined $program || $program =~ /^(?:[{}]|fi)$/;
	return () if $program eq 'exit' && "@words" ne '0';
	return { program => $program eq 'systemctl' && "@words" =~ /\bis-active\b/ ? 'test' : $program, is_printable => $is_printable };
}

# Return the steps of a command line as {program, is_printable, then}, where `then` is the operator that
# follows. A program is printable only if its whole word is a plain path.
sub steps_of {
	my ($command) = @_;
	my (@steps, @words, $follows_value);
	while ($command =~ /\G[\s()]*(?:($WORD)|(&&|\|\||[;&|]))/gc) {
		my ($word, $operator) = ($1, $2);
		if (defined $word) {
			push @words, $word;
			# In PASSWORD=a&b, the quotes were probably forgotten.
			last if $word =~ /=/ && substr($command, pos $command) =~ /^[;&|)]+\w/;
		} else {
			push @steps, unwrap($follows_value, @words);
			$follows_value = 1 if grep { /=|\becho$/ } splice @words;
			$steps[-1]{then} = $operator if @steps;
		}
	}
	return @steps, unwrap($follows_value, @words);
}

# Return the steps from the first that is not a test or a preparation, or else the last step.
sub main_steps {
	my @steps = steps_of(@_);
	shift @steps while @steps > 1 && $steps[0]{program} =~ /^$PREPARATION$/;
	return @steps;
}

# Return the names of the programs in a command line, beginning with the main one.
sub program_names {
	my @names = map { $_->{is_printable} && $_->{program} =~ /^[\w.+-]{1,40}$/ ? $_->{program} : 'job' } main_steps(@_);
	return @names ? @names : 'job';
}

# Return the programs of a command line for backup_tool. These words must not be printed.
sub program_words {
	return map { $_->{program} } main_steps(@_);
}

# True if dash gets to read "&>". It takes that for "&" and ">", and so does not wait for the job.
sub detaches_by_mistake {
	my ($shell, $command) = @_;
	my $name = base_name($shell);
	$name = base_name(readlink('/bin/sh') // '') if $name eq 'sh';
	return 1 if $name eq 'dash' && ($command =~ s/\\.|$QUOTED|\s#.*/_/gr) =~ /(?<!&)&>/;
	my ($inner_shell, $script) = $command =~ /\b(sh|dash) -[elux]*c ($QUOTED)/ or return 0;
	return detaches_by_mistake($inner_shell, substr $script, 1, -1);
}

# True if a command line can exit with 0 although its main program has failed.
sub hides_failure {
	my ($command) = @_;
	my @operators = map { $_->{then} // '' } main_steps($command) or return 0;
	return 1 if pop(@operators) eq '&';
	return scalar grep { $_ ne '&&' && !($_ eq '|' && $command =~ /\bpipefail\b/) } @operators;
}

# A command like "test -x PROGRAM && PROGRAM" exits with 1 if it has nothing to do. Return "steady"
# if its test should always give the same answer, "date" if it asks for the date, and "varying" for
# other tests. Return "filter" if the command ends with grep, and otherwise undef.
sub guard_of {
	my ($command) = @_;
	return 'filter' if $command =~ /[^|]\|\s*(?:\S*\/)?e?grep\s(?:'[^']*'|"[^"]*"|[^|;'"])*$/;
	my ($tests) = $command =~ /^((?:[\s(!]*+(?:\S*\/)?(?:$TEST|systemctl(?: -\S+)* is-active)\s[^|;]*?&&)+)/ or return undef;
	return 'date' if $tests =~ /[(`]\s*(?:\w+=\S*\s+)*(?:\S*\/)?date\b/;
	return $tests =~ /^\S+ -[xd] |^(?:command|which|mountpoint) / ? 'steady' : 'varying';
}
