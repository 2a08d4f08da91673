# Joins the jobs in the crontabs with their runs. checks/jobs/check.yml judges the records.

# Say why the exit status 0 does not show that a job has succeeded, or return undef.
sub doubt_of {
	my ($shell, $command) = @_;
	return 'with &>, sh does not wait for it; write >FILE 2>&1' if detaches_by_mistake($shell, $command);
	return 'anacron runs it' if $command =~ m{^[^|]*-x \S*/anacron[\s\]]*\|\|} && $has_anacron;
	return hides_failure($command) ? 'its command line hides the exit status' : undef;
}

# Say why a job cannot run, or return undef.
sub obstacle_of {
	my ($job, $history, $last_start) = @_;
	my $refusal = $history->{refused}{ $job->{name_in_log} };
	return "cron ignores its file ($refusal->{why})" if $refusal && $refusal->{at} >= latest($job->{changed}, $last_start);
	return 'its schedule matches no date' if $job->{schedule} && never_matches($job->{schedule});
	return $job->{program_fault};
}

# Return the last time at which cron should have started a job and did not, or undef.
sub missed_start {
	my ($job, $daemon, $history, $last_start) = @_;
	return undef unless $job->{schedule} && $history->{from} && $daemon->{level} & 1;
	# cron keeps the time zone with which it was started.
	my $zone_set         = modified_at('/etc/localtime');
	my $zone_has_changed = $zone_set > $daemon->{started};
	my $slack = $zone_has_changed && keys %{ $job->{schedule}{hours} } < 24 ? $DAY : 120;
	# A start that fell into a downtime of the host matters only for a backup.
	my $from = latest($last_start, $job->{changed}, $history->{from}, $now - $HISTORY_DAYS * $DAY, $job->{backup} ? 0 : $booted);
	# Nothing tells when a job was due under an earlier zone. For a backup, a false alarm is the lesser harm.
	$from = latest($from, $zone_set) unless $zone_has_changed || $job->{backup};
	return last_due($job->{schedule}, $from + $slack, $now - $slack);
}

sub print_cron_job {
	my ($job, $daemon, $history, @runs) = @_;
	my @programs   = $job->{command} =~ m{run-parts .*/etc/(cron\.[a-z]+ly)} ? $1 : program_names($job->{command});
	my $last_start = @runs ? $runs[-1]{start} : 0;
	my ($open)     = grep { $_->{result} eq 'open' } @runs;
	my @results    = grep { $_ ne 'open' && $_ ne 'locked' } map { $_->{result} } @runs;
	my $table = $job->{file} =~ m{/cron\.d/(.*)} ? $1 : '';
	$job->{backup} = backup_tool(join(' ', $table, program_words($job->{command})), $job->{command});
	print_record(
		type     => 'cron',
		program  => $programs[0],
		map({ $_ => $job->{$_} } qw(file account packaged backup)),
		period   => $job->{schedule} && period_of($job->{schedule}),
		guard    => guard_of($job->{command}),
		doubt    => doubt_of($job->{shell}, $job->{command}),
		single   => $job->{command} =~ /\b(?:flock|run-one|pgrep|pidof)\s/ ? 1 : undef,
		obstacle => obstacle_of($job, $history, $last_start),
		missed   => $job->{missed} // missed_start($job, $daemon, $history, $last_start),
		last     => $last_start || undef,
		running  => $open && $open->{start},
		results  => @results ? join(' ', reverse @results) : undef,
	);
}

# run-parts has one result for all scripts of a directory, so only the backups among them get a record.
sub print_backup_scripts {
	for my $script (@_) {
		my ($path, $mode) = @$script;
		my ($name) = $path =~ m{/([\w-]+)\z} or next;
		my $tool = backup_tool($name, '') or next;
		print_record(type => 'script', file => $path, program => $name, account => 'root', backup => $tool,
			obstacle => $mode & 0111 ? undef : 'it is not executable');
	}
}

sub print_cron_jobs {
	my ($daemon, $state, $history, @jobs) = @_;
	settle_history($history, @jobs);
	my %runs_of;
	push @{ $runs_of{ $_->{key} } }, $_ for @{ $history->{runs} };
	print_record(type => 'daemon', state => $state, level => $daemon && $daemon->{level}, logged => $history->{from});
	if (my $gap = $history->{gap}) {
		print_record(type => 'gap', name => 'log of cron', serious => $gap->{serious} || undef,
			why => 'it was too long to read, so the last results of some jobs are missing');
	}
	for my $job (@jobs) {
		print_cron_job($job, $daemon, $history, @{ $runs_of{ $job->{key} } // [] });
	}
}
