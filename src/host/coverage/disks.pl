
# Which disks a path is on.

my @mounts;

sub mounts {
	return @mounts if @mounts;
	for (split /\n/, read_file("$ROOT/proc/self/mountinfo")) {
		my @fields = /^\S+ \S+ (\S+) (\S+) (\S+) .*? - (\S+) (\S*)/a or next;
		my %mount;
		@mount{qw(device root point type source)} = map { s/\\([0-7]{3})/chr oct $1/ger } @fields;
		unshift @mounts, \%mount;
	}
	# The deepest come first, and of those on one directory, the last that was mounted.
	return @mounts = sort { length $b->{point} <=> length $a->{point} } @mounts;
}

sub mount_of {
	my ($path) = @_;
	return first { is_within($path, $_->{point}) } mounts();
}

# Return where a path would be if the directory $from, which has it, were moved to $to.
sub moved {
	my ($path, $from, $to) = @_;
	return ("$to/" . substr $path, length $from) =~ tr{/}{}sr =~ s{(?<=.)/\z}{}sr;
}

# Return all paths under which bind mounts show the same files.
sub mounted_paths {
	my ($path) = @_;
	my $mount = mount_of($path) or return;
	my $inner = moved($path, $mount->{point}, $mount->{root});
	my @others = grep { $_->{device} eq $mount->{device} && is_within($inner, $_->{root}) } mounts();
	return grep { mount_of($_)->{device} eq $mount->{device} } map { moved($inner, $_->{root}, $_->{point}) } @others;
}

# Follow a block device in sysfs through partitions, LVM, encryption, RAID and loop devices.
sub disks_of_device {
	my ($link, $depth) = @_;
	return if !-e $link || $depth > 16;
	my $device = resolved($link);
	return disks_of_device("$device/..", $depth + 1) if -e "$device/partition";
	my ($file) = read_file("$device/loop/backing_file") =~ m{^(/.*)};
	return (base_name($device), disks_of($file, $depth + 1)) if $file;
	my @lower = glob "$device/slaves/*";
	return @lower ? map { disks_of_device($_, $depth + 1) } @lower : base_name($device);
}

# True for a disk that QEMU provides, unlike one on a controller that is passed through, or on iSCSI.
sub is_virtual_disk {
	my ($name) = @_;
	return $name =~ /^vd[a-z]+\z/ || $name =~ /^sd[a-z]+\z/ && read_file("$ROOT/sys/class/block/$name/device/model") =~ /^QEMU/;
}

sub are_virtual { return @_ && !grep({ !is_virtual_disk($_) } @_) ? 1 : undef }

my %devices_of_pool;

# Return names for the disks of a resolved path. A file server counts as one disk. The name
# "unknown" stands for any of the host's disks.
sub disks_of {
	my ($path, $depth) = @_;
	my $mount = mount_of($path) or return;
	my ($type, $source) = @$mount{qw(type source)};
	return "server $1" if $type =~ /^(?:nfs|cifs|smb|fuse\.sshfs)/ && $source =~ m{^(?://|[^@/]*@)?(\[.*?\]|[^:/]+)};
	return "server $source" if $type =~ /^fuse\.(?:rclone|s3fs)\z/ && $source !~ m{^/};
	return 'unknown' if $type =~ /^fuse(?:\.|\z)/;

	my @devices = ("$ROOT/sys/dev/block/$mount->{device}");
	my $fallback = "device $mount->{device}";
	if ($type eq 'zfs') {
		my $pool = $source =~ s{/.*}{}sr;
		$devices_of_pool{$pool} //= [ data_devices_of_pool($pool) ];
		@devices  = map {"$ROOT/sys/class/block/$_"} @{ $devices_of_pool{$pool} };
		$fallback = "pool $pool";
	} elsif ($type eq 'btrfs' && base_name(resolved($source)) =~ /^([\w-]+)\z/) {
		@devices = map { glob s{[^/]*\z}{*}r } glob "$ROOT/sys/fs/btrfs/*/devices/$1";
	}
	my @disks = uniq map { disks_of_device($_, $depth // 0) } @devices;
	return @disks ? @disks : $fallback;
}

# A pool survives the loss of its logs, caches and spares, which are listed last.
sub data_devices_of_pool {
	my $list = join "\n", lines_of(qw(zpool list -vHPL), $_[0]);
	return $list =~ s/\n(?:logs?|cache|spares?)\s.*//sr =~ m{^\s+/dev/(\S+)}mg;
}

my %snapshots_of_dataset;

# Return the time of the newest ZFS snapshot of a path, if snapshots seem to be made regularly.
sub last_zfs_snapshot {
	my $mount = mount_of($_[0]);
	return undef unless $mount && $mount->{type} eq 'zfs';
	my $times = $snapshots_of_dataset{ $mount->{source} }
		//= [ grep {/^\d+\z/} lines_of(qw(zfs list -Hp -t snapshot -d 1 -o creation), $mount->{source}) ];
	return @$times > 1 && max(@$times) > $now - $LONGEST_PAUSE ? max(@$times) : undef;
}
