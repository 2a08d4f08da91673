# The timers of users, and the services that timers start.

# These are the properties that src/judge/rules/jobs.jq needs.
my @PROPERTIES = qw(
	Id Unit LoadState ActiveState SubState UnitFileState FragmentPath TimersCalendar TimersMonotonic LastTriggerUSec
	NextElapseUSecRealtime Type Restart Result ExecMainStatus ConditionResult ConditionTimestamp AssertResult
	AssertTimestamp InactiveExitTimestamp
);
my $ACCOUNTS_MAX = 50;
my $UNITS_PER_ACCOUNT = 60;

# Print these properties of the services that timers start, and the backup tool of each.
sub print_services {
	my ($manager, $properties, @names) = @_;
	return unless @names;
	my $shown = output_of('systemctl', $manager, 'show', '-p', "$properties,ExecStart", '--', @names);
	print ask_child(sub { print_shown_services($properties, $shown) });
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
		my $unit = read_file($service =~ s/\@.*\./\@./r);
		print ask_child(sub { print_record(Id => $service, backup => backup_tool_of_service($service, $unit)) });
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
