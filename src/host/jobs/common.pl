#!/usr/bin/perl
# opsdeck-jobs reports what has become of cron jobs and timers. The installed program consists of
# the files in this directory, and ends with main.pl. It needs only Debian's perl-base.
#
# A command line can hold secrets, so nothing of it is printed except the name of its program.
# No job's script is opened or run.
use strict;
use warnings;
use Fcntl qw(O_RDONLY O_NOFOLLOW O_NONBLOCK);

my $LIB = '/usr/local/lib/opsdeck';
my ($HOUR, $DAY) = (3600, 86400);
my $now = time;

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

my $BACKUP_TOOL = join '|', qw(
	restic resticprofile autorestic rustic borg borgmatic kopia duplicity duply duplicacy duplicati-cli
	rsnapshot rdiff-backup dirvish backupninja backintime bup bupstash tarsnap timeshift btrbk syncoid
	pve-zsync vzdump proxmox-backup-client pg_dump pg_dumpall pg_basebackup pgbackrest barman wal-g
	mysqldump mariadb-dump mariabackup xtrabackup mydumper mongodump slapcat
);

# Return what makes a job's backup, or undef if neither its name nor its command suggests one.
sub backup_tool {
	my ($name, $command) = @_;
	return $1       if $command =~ m{(?:^|[\s"'(;&|=]|bin/)($BACKUP_TOOL)(?![^\s"');&|])};
	return 'rclone' if $command =~ /\brclone\b.* (?:sync|copy|copyto)\s/;
	return $1       if $command =~ /\b(rsync|tar)\s/ && index(lc "$name $command", 'backup') >= 0;
	return $1       if $name    =~ /\b($BACKUP_TOOL)\b/;
	return 'script' if $name    =~ /backup|(?<!tcp)(?<!core)dump/i;
	return 'script' if $command =~ /(?<!-u)(?<!-user)(?<!\bsu) (?:backup|dump)(?:\s|$)/;
	return undef;
}
