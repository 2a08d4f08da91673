my %ACTIONS = (
	'cron'             => \&report_cron,
	'user-timers'      => \&report_user_timers,
	'own-timers'       => \&report_own_timers,
	'timer-backups'    => \&report_timer_backups,
	'log-cron-results' => \&log_cron_results,
);
my $action = $ACTIONS{ $ARGV[0] // '' } or die 'usage: opsdeck-jobs ', join('|', sort keys %ACTIONS), "\n";
$action->();
exit 0;
