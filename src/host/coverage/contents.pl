
# What a snapshot has of each piece of data.
#
# A job may have named the data through a link or by a relative path, so there are several places
# in a snapshot where it can be. A search is {piece, sample, places, expected}. A place is {path,
# is_exact}, and counts what is found there.

# Return "/a/b", "/b" and "/" for "/a/b".
sub tails_of {
	my @names = grep {length} split m{/}, $_[0];
	return map { '/' . join '/', @names[ $_ .. $#names ] } 0 .. @names;
}

sub add_place {
	my ($index, $search, $path, $is_exact) = @_;
	if (!$search->{places}{$path}) {
		return if keys %{ $search->{places} } >= 200;
		$search->{places}{$path} = { path => $path, files => 0, bytes => 0 };
		push @{ $index->{$path} }, $search;
	}
	$search->{places}{$path}{is_exact} ||= $is_exact;
}

# Add the places that follow from a path that the job was given. @tails are the shorter paths under
# which the snapshot may have it.
sub add_root {
	my ($index, $searches, $root, @tails) = @_;
	my $real = resolved($root);
	for my $search (@$searches) {
		for my $path (@{ $search->{piece}{paths} }) {
			add_place($index, $search, $path, 1) if is_within($root, $path);
			next unless is_within($path, $real);
			$search->{expected} = 1;
			add_place($index, $search, moved($path, $real, $_), $_ eq $root) for $root, @tails;
		}
	}
}

# Count an entry of the snapshot at each place above it. $size is undefined unless it is a plain file.
sub count_entry {
	my ($index, $path, $size, $changed) = @_;
	for (my $end = length $path; $end >= 0; $end = $end ? rindex $path, '/', $end - 1 : -1) {
		my $above = substr($path, 0, $end) || '/';
		for my $search (@{ $index->{$above} // next }) {
			my $place = $search->{places}{$above};
			$place->{exists} = 1;
			next unless defined $size;
			$place->{files}++;
			$place->{bytes} += $size;
			next if $place->{is_exact};
			$search->{sample} //= { map { $_->{name} => $_ } @{ sample_files($search->{piece}{paths}[0]) // [] } };
			my $live = $search->{sample}{ substr($path, $end) =~ s{^/}{}r } or next;
			$place->{has_same_name} = 1 unless lstat $path;
			# borg rounds a time to microseconds.
			$place->{is_exact} = 1 if !defined $changed || ($size == $live->{size} && abs($changed - $live->{changed}) < 3e-6);
		}
	}
}

# restic records the absolute paths of a job, but stores relative ones as they were given.
sub search_restic {
	my ($repository, $snapshot, $searches) = @_;
	my @roots = grep { tr{/}{} <= 32 } @{ $snapshot->{roots} };
	my %index;
	add_root(\%index, $searches, $_, tails_of($_)) for @roots;
	for my $path (keys %index) {
		next unless any { is_within($path, $_) } @roots;
		@{ $index{$path} } = grep { $_->{places}{$path}{is_exact} } @{ $index{$path} };
	}
	return 0 unless %index;
	# Naming the places saves reading, but another account must not learn where the data is.
	my @only = $repository->{account} eq 'root' ? sort keys %index : ();
	return each_part("\n", sub {
		my ($type, $path) = $_[0] =~ /,"type":"(\w+)","path":($JSON_STRING)/ or return 1;
		count_entry(\%index, unquote($path), $type ne 'file' ? undef : $_[0] =~ /,"size":(\d{1,18})/ ? $1 : 0);
		return 1;
	}, @{ $repository->{command} }, qw(ls --json --recursive), $snapshot->{id}, @only);
}

# borg does not record the directory of a job. Under a relative path, the data is recognised by a
# file that has not changed since.
sub search_borg {
	my ($repository, $snapshot, $searches) = @_;
	my (%index, $root, $root_count);
	for my $search (@$searches) {
		for my $path (@{ $search->{piece}{paths} }) {
			add_place(\%index, $search, $_, $_ eq $path) for tails_of($path);
		}
	}
	return each_part("\0", sub {
		my ($type, $size, $changed, $name) = $_[0] =~ /^(.) (\d{1,18}) (-?\d+\.\d+) (.{1,4096})\z/s or return 1;
		my $path = $name eq '.' ? '/' : "/$name";
		if ($type eq 'd' && !($root && is_within($path, $root)) && ++$root_count <= 1000) {
			$root = $path;
			add_root(\%index, $searches, $root);
			$_->{expected} = 1 for grep { index("$_->{piece}{paths}[0]/", "$root/") >= 0 } @$searches;
		}
		count_entry(\%index, $path, $type =~ /[-h]/ ? $size : undef, $changed);
		return 1;
	}, @{ $repository->{command} }, qw(list --format), '{type} {size} {ctime:%s.%f} {path}{NUL}',
		'::' . $snapshot->{archive} =~ s/([{}])/$1$1/gr);
}

# Return a record for each piece, or nothing after an error. It has these keys:
#   files, bytes  what the snapshot has of the piece
#   exists        the snapshot has at least its directory
#   expected      it lies beneath a path of the job
#   unsure        the snapshot may have more of it
sub search_snapshot {
	my ($repository, $snapshot, @pieces) = @_;
	my @searches = map { { piece => $_, places => {} } } @pieces;
	my $status = ($repository->{program} eq 'restic' ? \&search_restic : \&search_borg)->($repository, $snapshot, \@searches);
	my $is_too_long = $status == 124 || $status == 137;
	return if $status != 0 && !$is_too_long;
	return map {
		my @places = values %{ $_->{places} };
		my ($best) = sort { $b->{files} <=> $a->{files} } grep { $_->{is_exact} && $_->{exists} } @places;
		my $has_lookalike = !$best && $_->{expected} && any { $_->{has_same_name} } @places;
		+{ type => 'copy', name => $_->{piece}{name}, path => $_->{piece}{paths}[0], %$snapshot{qw(id at)},
			$best ? %$best{qw(files bytes exists)} : (), expected => $_->{expected},
			unsure => ($is_too_long && @places > 0) || $has_lookalike || undef }
	} @searches;
}

sub disks_of_repository {
	my ($location) = @_;
	my ($server, $path) = $location =~ m{^(?:local:|file://)?()(/.*)};
	($server, $path) = $location =~ m{^(?:(?:sftp|ssh):(?://)?)?(?:[^@/]*@)?([^:/]+):?\d*(.*)} unless $path;
	return unless defined $server && $server =~ /^(?:localhost|127\.0\.0\.1|)\z/;
	return disks_of(resolved($path =~ m{^/(?![.~]/)} ? $path : '/home'));
}

# Bring the saved answers up to date. A snapshot is searched only once for each piece. After an
# error, the earlier answers stay.
sub update_answers {
	my ($repository, $file, @pieces) = @_;
	my $all = list_snapshots($repository) or return;
	my @own = own_snapshots(@$all);
	my %saved = map { ("@$_{qw(id name path)}" => $_) } grep { $_->{type} eq 'copy' } load_records($file);
	my @answers;
	for my $snapshot (current_snapshots(@own)) {
		my @new;
		for my $piece (@pieces) {
			my $answer = $saved{"$snapshot->{id} $piece->{name} $piece->{paths}[0]"};
			push @{ $answer ? \@answers : \@new }, $answer // $piece;
		}
		next unless @new;
		my @found = search_snapshot($repository, $snapshot, @new) or return;
		push @answers, @found;
	}
	save_records($file, @answers, { type => 'place', disks => [ disks_of_repository($repository->{location}) ],
		foreign => @$all > 0 && !@own });
}

# Run a function in a process of its own, and wait for it for a while. A large snapshot takes longer
# to list than a sweep may last, and a later sweep then finds the answers.
sub run_in_background {
	my ($lock_file, $function) = @_;
	open my $lock, '>', $lock_file or return;
	flock $lock, LOCK_EX | LOCK_NB or return;
	pipe my $ended, my $running or return;
	if ((fork // return) == 0) {
		POSIX::setsid();
		open STDIN,  '<', '/dev/null';
		open STDOUT, '>', '/dev/null';
		# Let go of the gate's pipes. If a descriptor were closed behind Perl's back, Perl would lose
		# the exit status of the next command that gets its number.
		POSIX::dup2(0, $_) for grep { $_ != fileno $lock && $_ != fileno $running } 3 .. 9;
		setpriority 0, 0, 10;
		alarm 3 * 3600;
		$function->();
		close $lock;
		POSIX::_exit(0);
	}
	close $running;
	vec(my $readable = '', fileno $ended, 1) = 1;
	# All repositories share twelve seconds from the start of the check.
	select $readable, undef, undef, max(2, min(12, (stat "$STATE/data")[9] + 12 - time));
}

sub report_repository {
	my ($program, $account, $location, @files) = @_;
	my @pieces = load_records("$STATE/data") or return;
	push @pieces, grep { $_->{used} > $now - 7 * $DAY } map { load_records($_) } glob "$STATE/dumps-*";
	my @command = ("$LIB/opsdeck-as", $account, "$LIB/opsdeck-backup", $location, @files, $program,
		$program eq 'restic' ? qw(--no-cache --no-lock) : '--bypass-lock');
	my $repository = { program => $program, location => $location, account => $account, command => \@command };
	my $file = state_file($program, $account, $location);
	require POSIX;
	run_in_background("$file+lock", sub { update_answers($repository, $file, @pieces) });

	# Claim nothing of a repository that has not been read for two days.
	return unless -e $file && -M _ < 2;
	my @answers = load_records($file);
	my $place   = pop @answers;
	for my $piece (@answers ? @pieces : ()) {
		my @own = grep { $_->{name} eq $piece->{name} && $_->{path} eq $piece->{paths}[0] } @answers;
		print format_records({ type => 'copy', name => $piece->{name}, unsure => 1 }) unless @own;
		@own = grep { $_->{files} || $_->{expected} || $_->{unsure} } @own;
		print format_records(map { +{ %$_, id => undef, path => undef } } @own[ 0 .. min(7, $#own) ]);
	}
	print format_records($place);
}
