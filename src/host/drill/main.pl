
my %ACTIONS = (
	start   => \&start_due,
	report  => \&report,
	request => \&request,
	cancel  => \&cancel,
	run     => sub { is_guest(@_) ? drill_guest(@_) : drill(@_) },
	allow   => \&allow_privileged,
	clean   => sub { clean_up($ENV{SERVICE_RESULT} // 'lost') },
	look    => sub { my @arguments = @_; print without_rights(120, sub { look(@arguments) }) // '' },
);
my $action = $ACTIONS{ shift // '' }
	or die "usage: opsdeck-drill start|report GIGABYTES MINUTES [WITHOUT...] | request|cancel DIRECTORY | clean\n";
$ENV{PATH} = '/usr/sbin:/usr/bin:/sbin:/bin';
umask 077;
$action->(@ARGV);
exit 0;
