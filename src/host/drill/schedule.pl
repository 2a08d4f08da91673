
# ---- which drill runs when, and what the check is told ----
#
# The settings are in root's list of commands, and the times are kept here. So no key can cause a drill by asking more often.
# The server knows the maintenance window, and calls start_due only then.

my $MONTH = 30 * 24 * $HOUR;
my $RETRY = 20 * $HOUR;

sub state_file {
	my ($type, $directory) = @_;
	return "$STATE/$type" . substr $directory =~ s/([+%])/sprintf '%%%02X', ord $1/ger =~ tr{/}{+}r, -200;
}

# Remove the copy, and keep the facts as the project's result. $outcome is systemd's word for how the unit has ended.
sub clean_up {
	my ($outcome) = @_;
	remove_drilled_guests() if is_node();
	return unless -e $FACTS;
	remove_copy() if !is_node() || read_file($FACTS) =~ m{"directory":"/};
	my $begin = eval { from_json(read_file($FACTS)) };
	return unlink $FACTS unless $begin;
	eval { fact('end', at => time, outcome => $outcome); 1 } or print STDERR $@;
	my $directory = $begin->{directory};
	rename "$STATE/log", state_file('log', $directory);
	rename $FACTS, state_file('result', $directory) or die "cannot keep the result: $!\n";
}

# A drill is repeated on the next day if it was disturbed, if the next backup may help, or if it was stopped and has other
# settings now. One that did not fit would not fit tomorrow either.
sub is_due {
	my ($project, @settings) = @_;
	my $file  = state_file('result', $project->{directory});
	my $ended = (stat $file)[9] // return 1;
	my $facts = read_file($file);
	my ($why) = $facts =~ /"why":"([\w-]+)"/;
	($why) = $facts =~ /"outcome":"([\w-]+)"/ unless $why;
	my $may_differ = ($why // 'lost') =~ /^(?:busy|firewall|signal|lost|stopped|absent|no-backup)\z/
		|| $why ne 'success' && index($facts, '"settings":' . to_json("@settings")) < 0;
	my $pause = $may_differ ? $RETRY : $MONTH;
	return abs($now - $ended) >= $pause;
}

sub is_drilling { return run(qw(systemctl show -P ActiveState), $DRILL) !~ /^(?:inactive|failed)$/ }

# The unit limits the time, and cleans up however the drill ends.
sub start_drill {
	my ($project, $gigabytes, $minutes, @names) = @_;
	unlink state_file('wanted', $project->{directory}), "$STATE/log";
	fact('begin', directory => $project->{directory}, at => $now, settings => join ' ', $gigabytes, $minutes, @names);
	must_run(qw(systemd-run --quiet --collect --unit), $DRILL,
		(map { ('-p', $_) } 'RuntimeMaxSec=' . int $minutes * 60, "ExecStopPost=$0 clean", 'TimeoutStopSec=300', 'After=docker.service pve-guests.service pve-cluster.service',
			"StandardOutput=append:$STATE/log", 'UMask=077', 'Nice=10', 'IOSchedulingPriority=7', 'OOMScoreAdjust=1000', 'Environment=HOME=/root'),
		$0, 'run', map {s/\$/\$\$/gr} $project->{directory}, $gigabytes, @names);
}

sub lock_state {
	mkdir $STATE, 0700;
	open my $lock, '>', "$STATE/lock" or die "cannot write to $STATE: $!\n";
	flock $lock, LOCK_EX or die "cannot lock $STATE: $!\n";
	return $lock;
}

# Start a drill that was asked for, or that of the first project that passes the test, unless one is running. Return all projects.
sub start_first {
	my ($test, @settings) = @_;
	# A question to a Docker that was stopped would start it.
	die "Docker does not run\n" unless -e '/run/docker.pid' || is_node();
	my $lock = lock_state();
	clean_up('lost') unless is_drilling();
	my @projects = (-e '/run/docker.pid' ? running_projects() : (), is_node() ? running_guests() : ());
	my $next     = (first { -e state_file('wanted', $_->{directory}) } @projects) // first { $test->($_, @settings) } @projects;
	start_drill($next, @settings) if $next && !-e $FACTS && !is_drilling() && !(is_guest($next->{directory}) && must_guest_wait($next, @settings));
	return @projects;
}

sub start_due { return start_first(\&is_due, @_) }

# Print one line of JSON for each project, and start a drill that was asked for.
sub report {
	my @projects = start_first(sub {0}, @_);
	my $running  = eval { from_json(read_file($FACTS))->{directory} } // '';
	for my $project (@projects) {
		my $directory = $project->{directory};
		my @facts     = map { \"$_" } read_file(state_file('result', $directory)) =~ /^(\{.*"\})$/mg;
		print to_json({ %$project{qw(name directory)}, facts => \@facts, log => state_file('log', $directory),
			stage => $directory eq $running ? 'running' : -e state_file('held', $directory) ? 'held' : -e state_file('wanted', $directory) ? 'wanted' : undef }), "\n";
	}
}

sub request {
	my ($directory) = @_;
	my $lock = lock_state();
	write_file('>', state_file('wanted', $directory), '');
}
