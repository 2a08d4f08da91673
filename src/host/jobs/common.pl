#!/usr/bin/perl
# opsdeck-jobs reports what has become of cron jobs and timers. The installed program consists of
# the files in this directory and without_rights.pl, and ends with main.pl. It needs only Debian's
# perl-base.
#
# Root reads the crontabs and the log. A child process without rights, whose code is in
# unprivileged/jobs/, parses the command lines and schedules, and writes the records of the jobs.
#
# A command line can hold secrets, so nothing of it is printed except the name of its program.
# No job's script is opened or run.
use strict;
use warnings;
use Fcntl qw(O_RDONLY O_NOFOLLOW O_NONBLOCK);

my $LIB = '/usr/local/lib/opsdeck';
my $UNPRIVILEGED = "$LIB/unprivileged-jobs.pl";

# The child shares the variables that are declared with `our`.
our ($HOUR, $DAY) = (3600, 86400);
our $now = time;

# Return the first 256 KiB of a plain file, or '' if it is something else, such as a link.
sub read_file {
	my ($path) = @_;
	sysopen my $file, $path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK or return '';
	return '' unless -f $file;
	read $file, my $text, 262144;
	return $text // '';
}

sub write_file {
	my ($path, $text) = @_;
	open my $file, '>', "$path.$$" or return 0;
	return 1 if print($file $text) && close($file) && rename("$path.$$", $path);
	unlink "$path.$$";
	return 0;
}

sub output_of {
	open my $pipe, '-|', @_ or return '';
	local $/;
	return <$pipe> // '';
}

sub modified_at { return (lstat $_[0])[9] // 0 }
sub base_name   { return $_[0] =~ s{.*/}{}sr }
sub latest      { return (sort { $b <=> $a } @_)[0] }

# Print a block of KEY=VALUE lines, as `systemctl show` does. Undefined values are left out.
sub print_record {
	my (@pairs) = @_;
	while (my ($key, $value) = splice @pairs, 0, 2) {
		print "$key=", substr($value, 0, 160) =~ tr/ -~/?/cr, "\n" if defined $value;
	}
	print "\n";
}

# Return what a function prints in a child without rights.
sub ask_child {
	require POSIX;    # It is costly to load, and an account without timers needs no child.
	return without_rights(60, $_[0]) // die "the jobs cannot be examined\n";
}
