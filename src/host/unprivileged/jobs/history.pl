# What is kept of the runs in cron's log; see jobs/cron_log.pl.

# While one run of a job holds a lock, later ones exit with 1. These are not failures.
sub mark_locked_out_runs {
	my ($history) = @_;
	my %busy_until;
	for my $run (@{ $history->{runs} }) {
		my $until = $busy_until{ $run->{key} } // 0;
		$run->{result} = 'locked' if $run->{result} eq '1' && $run->{start} < $until;
		$busy_until{ $run->{key} } = latest($until, $run->{result} eq 'open' ? $now + 60 : $run->{end} // 0);
	}
}

# True if the last result of some job may lie in the gap.
sub gap_matters {
	my ($history, @jobs) = @_;
	my ($from, $to) = (latest($history->{gap}{from}, $now - $HISTORY_DAYS * $DAY), int $history->{gap}{to});
	my %last_run_of = map { $_->{key} => $_ } grep { $_->{result} ne 'open' } @{ $history->{runs} };
	for my $job (grep { $_->{schedule} } @jobs) {
		my $run = $last_run_of{ $job->{key} };
		next if $from > $to || $run && $run->{start} >= $to;
		return 1 if $run && $run->{result} eq 'unknown' || last_due($job->{schedule}, $from, $to);
	}
	return 0;
}

# Of each job that still exists, keep the open runs, the last run, the last two known results, and the last success.
sub prune_runs {
	my ($history, @jobs) = @_;
	my %seen_of = map { $_->{key} => {} } @jobs;
	my @kept;
	for my $run (reverse @{ $history->{runs} }) {
		my $seen = $seen_of{ $run->{key} } or next;
		my $is_last_success = $run->{result} eq '0' && !$seen->{successes}++;
		my $is_recent       = $run->{result} =~ /^\d/ && $seen->{results}++ < 2;
		unshift @kept, $run if $run->{result} eq 'open' || !$seen->{ended}++ || $is_recent || $is_last_success;
	}
	$history->{runs} = \@kept;
}

# Parse the schedules of the jobs, and drop from the history what says nothing about them.
sub settle_history {
	my ($history, @jobs) = @_;
	$_->{schedule} = parse_schedule($_->{when}) for grep { defined $_->{when} } @jobs;
	mark_locked_out_runs($history);
	prune_runs($history, @jobs);
	delete $history->{gap} if $history->{gap} && !gap_matters($history, @jobs);
}

# Print the text that root saves, and that load_history reads.
sub print_history {
	my ($history, @jobs) = @_;
	settle_history($history, @jobs);
	my @rows = (
		[ 'span', @$history{qw(from to)} ],
		map({ [ 'gap', @$_{@GAP_FIELDS} ] } $history->{gap} // ()),
		map({ [ 'refused', $_, @{ $history->{refused}{$_} }{qw(at why)} ] } keys %{ $history->{refused} }),
		map({ [ 'run', @$_{@RUN_FIELDS} ] } @{ $history->{runs} }),
	);
	print join("\t", @$_), "\n" for @rows;
}
