# Backups and their jobs. An archive has only the guest's configuration; restore.pl keeps the files of its disks.
use strict;
use warnings;

our (%PROGRAM, %API, %OPTION, $SHARED, $NODE);

# A story keeps a backup running by creating the file vzdump.slow.
sub back_up {
	my ($guest) = @_;
	my ($id, $type) = @$guest{qw(vmid type)};
	my $archive = "/var/lib/vz/dump/vzdump-$type-$id-" . POSIX::strftime('%Y_%m_%d-%H_%M_%S', localtime)
		. ($type eq 'lxc' ? '.tar.zst' : '.vma.zst');
	need_unlocked($guest);
	save_config({%$guest, config => {%{$guest->{config}}, lock => 'backup'}});
	pause() while -e "$SHARED/vzdump.slow";
	write_file($archive, as_lines($guest->{config}));
	save_files($guest, $archive);
	save_config($guest);
	return map {"INFO: $_\n"} "$guest->{kind} Name: " . summary($guest)->{name},
		$type eq 'lxc' ? "including mount point rootfs ('/') in backup" : "include disk 'scsi0'",
		"creating vzdump archive '$archive'", "Finished Backup of VM $id (00:00:01)";
}

$PROGRAM{vzdump} = sub {
	my %wanted = map { $_ => 1 } @_;
	require POSIX;
	open my $lock, '>>', '/run/vzdump.lock' or die "$!\n";
	flock $lock, 2;
	task('vzdump', @_ == 1 ? $_[0] : '', sub {
		my $has_failed;
		for my $guest (grep { $wanted{$_->{vmid}} } guests_on($NODE)) {
			my @lines = ("INFO: Starting Backup of VM $guest->{vmid} ($guest->{type})\n", eval { back_up($guest) });
			push @lines, $has_failed = "ERROR: Backup of VM $guest->{vmid} failed - $@" if $@;
			print @lines;
			write_file("/var/log/vzdump/$guest->{type}-$guest->{vmid}.log", join '', map { POSIX::strftime('%F %T ', localtime) . $_ } @lines);
		}
		print 'INFO: Backup job finished ', $has_failed ? "with errors\n" : "successfully\n";
		die "job errors\n" if $has_failed;
	});
};

$API{'get /cluster/backup'} = sub { [map { +{%$_, 'next-run' => time + 3 * 3600} } sections('jobs.cfg')] };

# Proxmox writes the whole file again, without its comments.
$API{'set /cluster/backup/([\w-]+)'} = sub {
	my $jobs = read_file('/etc/pve/jobs.cfg') =~ s/^\s*#.*\n//mgr;
	$jobs =~ s{^vzdump: $_[0]\n\tschedule .*\n\K((?:\t.*\n)*)}{
		my %job = ($1 =~ /^\t(\S+) (.*)/mg, %OPTION);
		delete @job{ 'delete', $OPTION{delete} // () };
		join '', map {"\t$_ $job{$_}\n"} sort keys %job;
	}me or die "no such vzdump job\n";
	write_file('/etc/pve/jobs.cfg', $jobs);
};

$API{'get /cluster/backup-info/not-backed-up'} = sub {
	my %has_job = map { $_ => 1 } map {
		my $job = $_;
		$job->{all} ? grep { ($job->{exclude} // '') !~ /\b$_\b/ } map { $_->{vmid} } all_guests() : split /,/, $job->{vmid} // '';
	} sections('jobs.cfg');
	return [map { +{%{summary($_)}{qw(name type vmid)}} } grep { !$has_job{$_->{vmid}} } all_guests()];
};

1;
