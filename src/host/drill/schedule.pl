
# ---- which drill runs when, and what the check is told ----
#
# The settings are in root's list of commands, and the times are kept here. So no key can cause a drill by asking more often.
# The server knows the maintenance window, and calls start_due only then.

my $MONTH = 30 * 24 * $HOUR;
my $RETRY = 20 * $HOUR;
# A project has at most so many rehearsals in the time $RETRY, and keeps the results of as many updates that no longer wait.
my $REHEARSALS_MAX = 3;

sub state_file {
	my ($type, $directory) = @_;
	return "$STATE/$type" . substr $directory =~ s/([+%])/sprintf '%%%02X', ord $1/ger =~ tr{/}{+}r, -200;
}

# The files of a rehearsal are named after the first digest of its update.
sub rehearsal_file {
	my ($type, $directory, $update) = @_;
	return state_file("$type-" . ($update->{update} =~ /(\w{12})\w*(?:,|\z)/a)[0], $directory);
}

# Return the results of a project's rehearsals, the newest first.
sub rehearsal_files {
	my ($directory) = @_;
	my $end   = state_file('', $directory) =~ s{.*/}{}r;
	my @files = sort { -M $a <=> -M $b } grep {m{/rehearsal-\w{12}\Q$end\E\z}} files_in($STATE);
	return @files;
}

sub update_in { return eval { from_json(read_file($_[0]))->{rehearsal} } // { update => '' } }

# Remove the copy, and keep the facts as the project's result. Those of a rehearsal follow the first `end`.
# $outcome is systemd's word for how the unit has ended.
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
	if (my $update = $begin->{rehearsal}) {
		my ($result, $log) = map { rehearsal_file($_, $directory, $update) } qw(rehearsal log);
		unlink $result, $log;
		link state_file('log', $directory), $log;
		link $FACTS, $result;
	}
	rename $FACTS, state_file('result', $directory) or die "cannot keep the result: $!\n";
}

# A drill is repeated on the next day if it was disturbed, if the next backup may help, or if it was stopped and has other
# settings now. One that did not fit would not fit tomorrow either.
sub is_stale {
	my ($file, $facts, @settings) = @_;
	my $ended = (stat $file)[9] // return 1;
	my ($why) = $facts =~ /"why":"([\w-]+)"/;
	($why) = $facts =~ /.*"outcome":"([\w-]+)"/s unless $why;
	my $may_differ = ($why // 'lost') =~ /^(?:busy|firewall|signal|lost|stopped|absent|no-backup|pull)\z/
		|| $why ne 'success' && index($facts, '"settings":' . to_json("@settings")) < 0;
	my $pause = $may_differ ? $RETRY : $MONTH;
	return abs($now - $ended) >= $pause;
}

sub drill_facts { return read_file(state_file('result', $_[0])) =~ s/"type":"end"\}\n\K.*//sr }

sub is_due {
	my ($project, @settings) = @_;
	return is_stale(state_file('result', $project->{directory}), drill_facts($project->{directory}), @settings);
}

# The standard input has a line "DIRECTORY IMAGE@DIGEST,..." for each major update that waits, with the new digest of each image.
# A stolen key can write it. So give the projects only those `updates` that the host has found in the registries by itself.
sub read_updates {
	my @projects = @_;
	$_->{updates} = [] for @projects;
	my $input = POSIX::ttyname(0) ? '' : read_all(\*STDIN) or return;
	my %found;
	for (split /\n/, output_of("$LIB/opsdeck-images", 'majors')) {
		my ($directory, $image, $repository, $tag, $digest) = /\A(\S+) (\S+) (\S+) (\S+) ($DIGEST)\z/ or next;
		$found{"$directory $image\@$digest"} = [ $image, { repository => $repository, tag => $tag, digest => $digest } ];
	}
	for my $project (@projects) {
		for my $update (uniq $input =~ /^\Q$project->{directory}\E ([^\s,]\S{0,9999})$/mg) {
			my @changes = map { $found{"$project->{directory} $_"} } split /,/, $update, -1;
			next if any { !$_ } @changes;
			push @{ $project->{updates} }, { update => $update, changes => { map {@$_} @changes } };
		}
	}
}

# Return the project's updates that are to be rehearsed.
sub due_rehearsals {
	my ($project, @settings) = @_;
	my %is_recent = map { ($_ => 1) } grep { abs($now - (stat)[9]) < $RETRY } rehearsal_files($project->{directory});
	return if keys %is_recent >= $REHEARSALS_MAX;
	return grep {
		my $file = rehearsal_file('rehearsal', $project->{directory}, $_);
		!$is_recent{$file} && (update_in($file)->{update} ne $_->{update} || is_stale($file, read_file($file), @settings));
	} @{ $project->{updates} };
}

sub forget_old_rehearsals {
	my ($project) = @_;
	my %waits = map { ($_->{update} => 1) } @{ $project->{updates} };
	my @old   = grep { !$waits{ update_in($_)->{update} } } rehearsal_files($project->{directory});
	unlink map { ($_, s{/rehearsal-(?=[^/]*\z)}{/log-}r) } @old[ $REHEARSALS_MAX .. $#old ];
}

sub is_drilling { return run(qw(systemctl show -P ActiveState), $DRILL) !~ /^(?:inactive|failed)$/ }

# The unit limits the time, and cleans up however the drill ends.
sub start_drill {
	my ($project, $gigabytes, $minutes, @names) = @_;
	unlink state_file('wanted', $project->{directory}), "$STATE/log";
	my ($update) = due_rehearsals($project, $gigabytes, $minutes, @names);
	forget_old_rehearsals($project);
	fact('begin', directory => $project->{directory}, at => $now, rehearsal => $update, settings => join ' ', $gigabytes, $minutes, @names);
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

# Start a drill that was asked for, or that of the project which the function chooses, unless one is running. Return all projects.
sub start_first {
	my ($choose, @settings) = @_;
	# A question to a Docker that was stopped would start it.
	die "Docker does not run\n" unless -e '/run/docker.pid' || is_node();
	my @projects = -e '/run/docker.pid' ? running_projects() : ();
	read_updates(@projects);
	my $lock = lock_state();
	clean_up('lost') unless is_drilling();
	push @projects, map { +{ %$_, updates => [] } } running_guests() if is_node();
	my $next = (first { -e state_file('wanted', $_->{directory}) } @projects) // $choose->(@projects);
	start_drill($next, @settings) if $next && !-e $FACTS && !is_drilling() && !(is_guest($next->{directory}) && must_guest_wait($next, @settings));
	return @projects;
}

# Rehearsals come first, since an approved update may wait for one.
sub start_due {
	my @settings = @_;
	return start_first(sub { (first { due_rehearsals($_, @settings) } @_) // first { is_due($_, @settings) } @_ }, @settings);
}

sub fact_list { return [ map { \"$_" } $_[0] =~ /^(\{.*"\})$/mg ] }

# Describe the rehearsals of a project that have ended, are due, or are the $running one.
sub describe_rehearsals {
	my ($project, $running, @settings) = @_;
	my $directory = $project->{directory};
	my %rehearsals;
	for my $file (rehearsal_files($directory)) {
		my $update = update_in($file);
		next unless $update->{changes};
		$rehearsals{ $update->{update} } = { %$update, facts => fact_list(read_file($file)), log => rehearsal_file('log', $directory, $update) };
	}
	$rehearsals{ $_->{update} } = { %$_, %{ $rehearsals{ $_->{update} } // {} }, waits => 1 } for @{ $project->{updates} }, $running // ();
	$rehearsals{ $_->{update} }{stage} = 'due'     for due_rehearsals($project, @settings);
	$rehearsals{ $_->{update} }{stage} = 'running' for $running // ();
	return [ @rehearsals{ sort keys %rehearsals } ];
}

# Print one line of JSON for each project, and start a drill that was asked for.
sub report {
	my @settings = @_;
	my @projects = start_first(sub {undef}, @settings);
	my $begin    = eval { from_json(read_file($FACTS)) } // { directory => '' };
	for my $project (@projects) {
		my $directory  = $project->{directory};
		my $is_running = $directory eq $begin->{directory};
		print to_json({ %$project{qw(name directory)}, facts => fact_list(drill_facts($directory)), log => state_file('log', $directory),
			rehearsals => describe_rehearsals($project, $is_running ? $begin->{rehearsal} : undef, @settings),
			stage      => $is_running ? 'running' : scalar first { -e state_file($_, $directory) } qw(held wanted) }), "\n";
	}
}

# The project's rehearsals become due too, but their results stand until there are new ones.
sub request {
	my ($directory) = @_;
	my $lock = lock_state();
	write_file('>', state_file('wanted', $directory), '');
	utime 0, 0, rehearsal_files($directory);
}

sub cancel { unlink map { state_file($_, $_[0]) } qw(wanted allowed) }
