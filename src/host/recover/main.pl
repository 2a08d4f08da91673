
my %ACTIONS = (
	describe => \&describe,
	find     => \&find_copy,
	dumps    => \&list_dumps,
	roles    => \&list_role_dumps,
	examine  => \&examine_dump,
	load     => \&load_dump,
	write    => \&write_frame,
	read     => \&read_frame,
);
my $action = $ACTIONS{ shift // '' } or die "opsdeck-recover is a part of the step types compose and backup\n";
$ENV{PATH} = '/usr/sbin:/usr/bin:/sbin:/bin';
$FACTS = '/dev/stderr';
$action->(@ARGV);
exit 0;
