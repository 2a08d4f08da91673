# Reads the jobs in the crontabs.

my $JOBS_PER_TABLE = 100;

our $has_anacron = -x '/usr/sbin/anacron';

# Return the target of a link, or undef if another account could change it or the way to it. For a
# dangling link, return ''.
sub trusted_target {
	my ($link) = @_;
	return undef if (lstat $link)[4] != $>;
	my $target = readlink($link) // return undef;
	$target = ($link =~ s{[^/]*\z}{}r) . $target if $target !~ m{^/};
	while ($target =~ m{[^/]+}g) {
		my (undef, undef, $mode, undef, $owner) = lstat substr $target, 0, pos $target
			or return $!{ENOENT} ? '' : undef;
		return undef if -l _ || $owner != $> || $mode & 022;
	}
	return $target;
}

# Return the jobs of a crontab. $owner is undef if each line names its account.
sub read_table {
	my ($path, $name_in_log, $owner) = @_;
	my $source = -l $path ? trusted_target($path) : $path;
	if (!defined $source) {
		print_record(type => 'gap', name => $path, why => 'it is a link to a path that another account may control');
		return ();
	}
	my $changed = latest(map { (lstat)[10] // 0 } $path, $source);
	my $shell   = 'sh';
	my @jobs;
	for my $line (split /\n/, read_file($source)) {
		$shell = $1 if $line =~ m{^\s*SHELL\s*=\s*["']?([\w./-]{1,200})};
		my ($schedule, $command) = substr($line, 0, 1500) =~ /^\s*(\@\w+|[\d*]\S*(?:\s+\S+){4})\s+(.+)/ or next;
		my $account = $owner;
		($account, $command) = $command =~ /^([\w.\@-]+)\s+(.+)/ or next if !defined $owner;
		if (@jobs == $JOBS_PER_TABLE) {
			print_record(type => 'gap', name => $path, why => "only its first $JOBS_PER_TABLE jobs are read");
			last;
		}
		# What follows a percent sign is the job's input.
		($command) = $command =~ /^((?:\\.|[^%])*)/;
		push @jobs, {
			file => $path, name_in_log => $name_in_log, changed => $changed, account => $account, command => $command,
			when => $schedule, key => job_key($account, $command), shell => $shell,
		};
	}
	return @jobs;
}

sub read_tables {
	return (
		read_table('/etc/crontab', '*system*'),
		map({ read_table($_, '*system*' . base_name($_)) } grep { m{/[\w-]+\z} } glob '/etc/cron.d/*'),
		map({ read_table($_, base_name($_), base_name($_)) }
			grep { !m{/tmp\.[^/]*\z} } glob '/var/spool/cron/crontabs/* /var/spool/cron/*'),
	);
}

# Return when a job of anacron was due, if it has not run for another day. anacron writes a file after each
# run, and needs some hours to catch up after a boot.
sub missed_by_anacron {
	my ($name, $period, $table) = @_;
	my $days = $period =~ /^\d/ ? $period : { '@daily' => 1, '@weekly' => 7, '@monthly' => 31 }->{$period} // 366;
	my $stamp = "/var/spool/anacron/$name";
	my $due = (lstat $stamp)[7] ? modified_at($stamp) + $days * $DAY : (lstat $table)[10];
	return $now > $due + $DAY && $now > $booted + 6 * $HOUR ? $due : undef;
}

# Return the jobs of anacron. They have no schedule, because anacron starts them whenever the host is up.
sub read_anacron_table {
	my $path = '/etc/anacrontab';
	return () unless $has_anacron;
	my @jobs;
	for my $line (split /\n/, read_file($path) =~ s/\\\n//gr) {
		my ($period, $name, $command) = substr($line, 0, 1500) =~ /^\s*(\@\w+|\d+)\s+\d+\s+(\S+)\s+(.+)/ or next;
		push @jobs, {
			file => $path, name_in_log => $path, account => 'root', command => $command, key => anacron_key($name), shell => 'sh',
			missed => missed_by_anacron($name, $period, $path),
		};
	}
	return @jobs;
}

# Return the set of cron's files that belong to packages. /etc/crontab is meant to be edited.
sub packaged_files {
	return { map { $_ => 1 } map { read_file($_) =~ m{^(/etc/cron\..*)}mg } glob '/var/lib/dpkg/info/*.conffiles' };
}

# Say why the program at the start of a command cannot run, or return undef.
sub program_fault {
	my ($command) = @_;
	# Root looks only into directories that no other account controls, and follows no link.
	if (my ($program) = $command =~ m{^((?:/usr|/usr/local)?/s?bin/[\w.+-]+)(?:\s[^|]*)?$}) {
		my $mode = (lstat $program)[2] // return "$program does not exist";
		return "$program is not executable" unless $mode & 0111;
	}
	return undef;
}

# Return "running", "stopped", "missing", or "other" for a cron whose log is not understood.
sub daemon_state {
	my ($daemon) = @_;
	return 'other' if !$booted || -e '/usr/sbin/crond' || (-e '/usr/sbin/cron' && !-e '/etc/debian_version');
	return $daemon ? 'running' : -e '/usr/sbin/cron' ? 'stopped' : 'missing';
}

sub report_cron {
	# systemd-cron turns the crontabs into timers.
	return if -e '/lib/systemd/system-generators/systemd-crontab-generator';
	my $daemon = find_daemon();
	my $state  = daemon_state($daemon);
	delete $ENV{TZ};
	$ENV{TZ} = $daemon->{zone} if $daemon && $daemon->{zone};

	my @jobs     = (read_tables(), read_anacron_table());
	my $history  = $state eq 'running' ? update_history($daemon, @jobs) : { runs => [] };
	my $packaged = packaged_files();
	for my $job (@jobs) {
		$job->{packaged}      = 1 if $packaged->{ $job->{file} } || $job->{command} =~ m{run-parts .*/etc/cron\.};
		$job->{program_fault} = program_fault($job->{command});
	}
	my @scripts = map { [ $_, (lstat)[2] ] } glob '/etc/cron.{hourly,daily,weekly,monthly}/*';
	print ask_child(sub {
		print_cron_jobs($daemon, $state, $history, @jobs);
		print_backup_scripts(@scripts);
	});
}
