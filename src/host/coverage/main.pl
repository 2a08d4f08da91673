
# `data` must run first and `dumps` second, since they save what the repositories are searched for.
my %ACTIONS = (
	data   => \&report_data,
	dumps  => \&report_dumps,
	files  => \&report_files,
	places => \&report_places,
	restic => sub { report_repository('restic', @_) },
	borg   => sub { report_repository('borg',   @_) },
);
my $action = $ACTIONS{ shift // '' }
	or die "usage: opsdeck-coverage data | dumps ACCOUNT DIRECTORY | restic|borg ACCOUNT REPOSITORY ENV-FILE PASSWORD-FILE\n";
$ENV{TZ} = 'UTC';
# Error messages could quote the names of private files.
open STDERR, '>', '/dev/null';
$action->(@ARGV);
exit 0;
