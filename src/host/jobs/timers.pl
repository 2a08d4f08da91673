# The timers of users, and which timers make backups.

# These are the properties that src/judge/rules/jobs.jq needs.
my @PROPERTIES = qw(
	Id Unit LoadState ActiveState SubState UnitFileState FragmentPath TimersCalendar TimersMonotonic LastTriggerUSec
	NextElapseUSecRealtime Type Restart Result ExecMainStatus ConditionResult ConditionTimestamp AssertResult
	AssertTimestamp InactiveExitTimestamp
);
my $ACCOUNTS_MAX = 50;
my $UNITS_PER_ACCOUNT = 60;

# Return the backup tool of a service, from its unit file or from what systemctl shows of it.
sub backup_tool_of_service {
	my ($name, $text) = @_;
	return undef if $name eq 'dpkg-db-backup.service';
	my @commands = map { substr s/^\{.*? argv\[\]=| ; ignore_errors=.*//gr, 0, 1500 } $text =~ /^ExecStart=(.*)/mg;
	# systemctl shows no quotes, so a path with blanks is whole only in this field.
	my @programs = map { base_name($_) } $text =~ /^ExecStart=\{ path=(.*?) ; /mg;
	return backup_tool(join(' ', $name, @programs, map { program_words($_) } @commands), join ' ; ', @commands);
}

# Print these properties of the services that timers start, and the backup tool of each.
sub print_services {
	my ($manager, $properties, @names) = @_;
	return unless @names;
	for my $block (split /\n\n/, output_of('systemctl', $manager, 'show', '-p', "$properties,ExecStart", '--', @names)) {
		my ($name) = $block =~ /^Id=(.*)/m or next;
		# An argument can have line breaks, so a line is not printed just because it looks like a property.
		my %value_of = $block =~ /^(\w+)=(.*)/mg;
		my ($program) = $block =~ m{^ExecStart=\{ path=\S*/(\S+)}m;
		print_record(map({ $_ => $value_of{$_} } split /,/, $properties),
			program => $program, backup => backup_tool_of_service($name, $block));
	}
}

sub report_timer_backups {
	print_services('--system', 'Id,User', output_of(qw(systemctl show --all -p Unit *.timer)) =~ /^Unit=(.+)/mg);
}

# Print the timers of the present account. If its manager does not run, print those that are enabled.
sub report_own_timers {
	$ENV{XDG_RUNTIME_DIR} = "/run/user/$>";
	if (-S "$ENV{XDG_RUNTIME_DIR}/systemd/private") {
		my $properties = join ',', @PROPERTIES;
		my $timers = output_of(qw(systemctl --user show --all *.timer -p), $properties);
		print $timers, "\n";
		print_services('--user', $properties, $timers =~ /^Unit=(.+)/mg);
		return if $timers;
	}
	chdir "$ENV{HOME}/.config/systemd/user" or return;
	for my $timer (map { base_name($_) } glob '*.wants/*.timer') {
		my ($service) = read_file($timer =~ s/\@.*\./\@./r) =~ /^Unit=(\S+)/m;
		$service //= $timer =~ s/timer$/service/r;
		print_record(Id => $timer, Unit => $service, UnitFileState => 'enabled');
		print_record(Id => $service, backup => backup_tool_of_service($service, read_file($service =~ s/\@.*\./\@./r)));
	}
}

# Run report_own_timers under an account. Return its output, or undef if it fails. The account can
# make that process hang or print anything, so both time and size are limited.
sub ask_account {
	my ($account) = @_;
	my $pid = open(my $pipe, '-|') // return undef;
	if (!$pid) {
		open STDERR, '>', '/dev/null';
		exec "$LIB/opsdeck-as", $account, "$LIB/opsdeck-jobs", 'own-timers' or exit 1;
	}
	local $SIG{ALRM} = sub { kill TERM => $pid };
	alarm 4;
	read $pipe, my $text, 65536;
	my $has_succeeded = close $pipe;
	alarm 0;
	return $has_succeeded ? $text : undef;
}

# Return the accounts that linger, and then the local accounts that can log in.
sub accounts_with_timers {
	my @logins = map { m{^([^:]+):.*:/[^:]*sh$} } split /\n/, read_file('/etc/passwd');
	my %seen;
	return grep { /^\w[\w.\@-]*\z/ && !/^opsdeck-/ && !$seen{$_}++ && defined getpwnam $_ }
		map({ base_name($_) } glob '/var/lib/systemd/linger/*'), @logins;
}

sub report_user_timers {
	my $property = join '|', @PROPERTIES, 'backup';
	my $asked = 0;
	for my $account (accounts_with_timers()) {
		my $lingers = -e "/var/lib/systemd/linger/$account";
		my $is_late = time > $now + 18;
		if ($is_late || $asked++ == $ACCOUNTS_MAX) {
			# Accounts that stall must not be able to clear the alarms of those after them.
			print_record(type => 'gap', name => 'timers of other accounts', serious => $is_late || $lingers,
				why => $is_late ? 'there was no time left to list them' : 'there are too many accounts');
			last;
		}
		my $text = ask_account($account);
		# With spaces and brackets, the name of a unit could imitate the row of another account.
		my @blocks = grep { /^Id=./m && !/^Id=.*[^\w:.\\\@\n-]/m } split /\n\n/, $text // '';
		if (!defined $text || @blocks > $UNITS_PER_ACCOUNT) {
			print_record(type => 'gap', name => "timers of $account", why => 'they cannot be listed, or are too many',
				serious => $lingers);
			next;
		}
		for my $block (@blocks) {
			# Only known properties pass, so that an account cannot speak for another. Only schedules can repeat.
			my %count;
			my @lines = grep { /^($property)=./ && $count{$1}++ < (index($1, 'Timers') ? 1 : 8) } split /\n/, $block;
			print_record(type => 'unit', account => $account, lingers => $lingers, map { split /=/, $_, 2 } @lines);
		}
	}
}
