# What Debian's cron has logged. Its option -L is the sum of 1 (starts, the default), 2 (ends),
# 4 (failures) and 8 (process IDs).

# Reading weeks of the journal is costly, so its essence is kept here.
my $HISTORY_FILE = '/var/lib/opsdeck-jobs';
our $HISTORY_DAYS = 35;
my $JOURNAL_LINES_MAX = 100000;

# systemd creates this directory at boot. In a container, the kernel's boot time is that of the node.
our $booted = modified_at('/run/systemd/inaccessible');

# Return {pid, started, level, zone} for Debian's cron, or undef if that is not running.
sub find_daemon {
	my ($pid) = read_file('/run/crond.pid') =~ /^\s*(\d+)/ or return undef;
	return undef if read_file("/proc/$pid/comm") ne "cron\n" || (stat "/proc/$pid")[4] != $>;
	my ($level) = read_file("/proc/$pid/cmdline") =~ /.*\0-[a-zA-Z]*L\0?(\d+)/s;
	my ($zone)  = read_file("/proc/$pid/environ") =~ /(?:^|\0)TZ=([^\0]+)/;
	return { pid => $pid, started => modified_at('/run/crond.pid'), level => 0 + ($level // 1), zone => $zone };
}

# True if this is the process of cron that waits for a job, or its child. The level decides which of
# the two logs the start.
sub is_job_process {
	my ($pid) = @_;
	my ($parent) = read_file("/proc/$pid/status") =~ /^PPid:\s*(\d+)/m or return 0;
	return scalar grep { read_file("/proc/$_/comm") eq "cron\n" } $pid, $parent;
}

# Return a text that is the same for a command in a crontab and in the log.
sub job_key {
	my ($account, $command) = @_;
	$command =~ s/([\0-\x1f\x7f])/'^' . chr(ord($1) ^ 64)/ge;
	$command =~ s/([\x80-\xff])/sprintf '%o', ord $1/ge;
	$command =~ s/\\| |\^I//g;
	return "$account " . substr $command, 0, 400;
}

# anacron logs a job by its name. No account has a colon in its name, so this is the key of no cron job.
sub anacron_key {
	my ($name) = @_;
	return job_key('anacron:', $name);
}

# Return the result of a run, from what follows "terminated" in anacron's message.
sub anacron_result {
	my ($how) = @_;
	my ($status) = $how =~ /exit status: (\d+)/;
	my ($signal) = $how =~ /due to signal (\d+)/;
	return $status // ($signal ? 128 + $signal : $how =~ /abnormally/ ? 'unknown' : 0);
}

# The history covers the time between `from` and `to`. `refused` says why cron ignores a crontab.
# `gap` is a time whose messages were not read. It is serious unless it precedes the first reading.
# A run's result is "open", "unknown", "locked", an exit status, or 128 plus the number of a signal.
our @RUN_FIELDS = qw(pid start result key);
our @GAP_FIELDS = qw(from to serious);

sub load_history {
	my %empty = (to => $now - $HISTORY_DAYS * $DAY, runs => [], refused => {});
	my %history = %empty;
	open my $file, '<', $HISTORY_FILE or return \%empty;
	while (my $line = <$file>) {
		chomp $line;
		my ($type, @values) = split /\t/, $line;
		if ($type eq 'span') {
			return \%empty if $values[1] > $now + 60;    # The clock was set back.
			@history{qw(from to)} = @values;
		} elsif ($type eq 'refused') {
			$history{refused}{ $values[0] } = { at => $values[1], why => $values[2] };
		} elsif ($type eq 'gap') {
			@{ $history{gap} }{@GAP_FIELDS} = @values;
		} elsif ($type eq 'run') {
			push @{ $history{runs} }, { map { $_ => shift @values } @RUN_FIELDS };
		}
	}
	return \%history;
}

# Return cron's new messages as [time, pid, text], oldest first, and extend the history's span.
sub read_journal {
	my ($history) = @_;
	# Any account can log under cron's name, but not with root's ID.
	my @matches = qw(_UID=0 SYSLOG_FACILITY=9);
	my @messages;
	open my $journal, '-|', qw(journalctl -aqr --no-pager -o short-unix), '--since=@' . int $history->{to}, @matches
		or die "cannot run journalctl: $!\n";
	my ($is_cut, $reaches_history);
	my $deadline = time + 8;
	while (my $line = <$journal>) {
		last if $is_cut = $. > $JOURNAL_LINES_MAX || time > $deadline;
		my @message = $line =~ m{^([\d.]+) \S+ (?:/usr/sbin/)?(?:ana)?cron\[(\d+)\]: (.{1,2000})}i or next;
		$reaches_history = 1 if $message[0] <= $history->{to};
		unshift @messages, \@message if $message[0] > $history->{to} && $message[0] < $now + 60;
	}
	close $journal or $is_cut or die "journalctl has failed\n";
	return () unless @messages || $is_cut;
	my ($first, $last) = @messages ? ($messages[0][0], $messages[-1][0]) : ($now, $now);
	if ($is_cut) {
		$history->{gap}{from} //= $history->{to};
		@{ $history->{gap} }{qw(to serious)} = ($first, $history->{from} ? 1 : 0);
	}
	# A journal that is kept in memory loses the last starts before a reboot.
	my $was_lost = $history->{to} < $booted && !$reaches_history;
	$history->{from} = $first if $is_cut || $was_lost || !$history->{from};
	$history->{to}   = $last;
	return @messages;
}

my $REFUSAL = qr/Syntax error|Missing newline|INSECURE MODE|WRONG FILE OWNER|ORPHAN|NUMBER OF HARD LINKS/;

sub add_messages {
	my ($history, $level, @messages) = @_;
	my %run_of = map { $_->{pid} => $_ } grep { $_->{result} eq 'open' } @{ $history->{runs} };
	for my $message (@messages) {
		my ($time, $pid, $text) = @$message;
		# The number in brackets is not used, because a job's command could begin with one.
		if (my ($account, $command) = $text =~ /^\((\S+)\) CMD \((?:\[\d+\] )?(.*?)\)?$/) {
			$run_of{$pid}{result} = 'unknown' if $run_of{$pid};
			$run_of{$pid} = { pid => $pid, start => int $time, result => 'open', key => job_key($account, $command) };
			push @{ $history->{runs} }, $run_of{$pid};
		} elsif ($text =~ /^\(CRON\) error \(grandchild #(\d+) (failed with exit status|terminated by signal) (\d+)/) {
			my $run = delete $run_of{$pid} // delete $run_of{$1} or next;
			$run->{result} = $2 eq 'terminated by signal' ? 128 + $3 : $3;
			$run->{end}    = $time;
		} elsif ($text =~ /^\(\S+\) END /) {
			my $run = delete $run_of{$pid} or next;
			$run->{result} = $level & 4 ? 0 : 'unknown';
			$run->{end}    = $time;
		} elsif (my ($name, $how) = $text =~ /^Job `(\S+)' terminated(.*)/) {
			push @{ $history->{runs} }, { pid => $pid, start => int $time, result => anacron_result($how), key => anacron_key($name) };
		} elsif ($text =~ /^\((\S+)\) (?:ERROR \()?($REFUSAL)/) {
			$history->{refused}{$1} = { at => int $time, why => lc $2 };
		} elsif ($text =~ /^\(CRON\) INFO \(pidfile/) {
			$history->{refused} = {};    # cron has started, and reads all crontabs again.
		}
	}
}

# Give a result to the runs that have ended without a message.
sub close_runs {
	my ($history, $daemon) = @_;
	my @ended = grep { $_->{result} eq 'open' && ($_->{start} < $booted || !is_job_process($_->{pid})) }
		@{ $history->{runs} } or return;
	# One of them may have failed since the journal was read.
	add_messages($history, $daemon->{level}, read_journal($history));
	for my $run (grep { $_->{result} eq 'open' } @ended) {
		my $logs_only_failures = ($daemon->{level} & 6) == 4 && $run->{start} >= latest($daemon->{started}, int $history->{from});
		$run->{result} = $logs_only_failures ? 0 : 'unknown';
	}
}

sub update_history {
	my ($daemon, @jobs) = @_;
	my $history = load_history();
	add_messages($history, $daemon->{level}, read_journal($history));
	close_runs($history, $daemon);
	$history->{from} = $now unless $daemon->{level} & 1;    # Starts are not logged, so none is missing.
	umask 077;    # The keys contain command lines.
	write_file($HISTORY_FILE, ask_child(sub { print_history($history, @jobs) })) if $history->{from};
	return $history;
}

# Restart cron with -L 15, which does not end running jobs. An edit of /etc/default/cron would make
# dpkg ask questions at the next upgrade, so the option goes into a drop-in.
sub log_cron_results {
	my $directory = '/etc/systemd/system/cron.service.d';
	my $drop_in   = "$directory/zz-opsdeck.conf";
	my $start     = (output_of(qw(systemctl cat cron.service)) =~ /^ExecStart=(.*?)(?: -L 15)?$/mg)[-1] // '';
	die "cron.service has an unusual command: add -L 15 to it by hand\n" if $start !~ m{^/usr/s?bin/cron [-\w \$]*$};
	umask 022;
	mkdir $directory;
	write_file($drop_in, "# For opsdeck, cron logs how each job has ended.\n[Service]\nExecStart=\nExecStart=$start -L 15\n")
		or die "cannot write $drop_in: $!\n";
	system('systemctl daemon-reload && systemctl try-restart cron.service') == 0 or die "cannot restart cron\n";
}
