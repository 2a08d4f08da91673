# Guests whose disks have files, and restoring them. The answers of pct are those of Proxmox VE 9.3; those of qm follow its source.
#
# A volume is a directory. A running container is a process that has them as its root, and a network of its own. It has a
# service for each file /etc/services/NAME, which runs if the file that this names says "good". A virtual machine's guest
# agent answers if its first disk has the file "agent".
use strict;
use warnings;

our (%PROGRAM, %VERB, %CREATE, %API, %OPTION, $SHARED, $NODE);

sub shell { system('sh', '-ec', $_[0], 'sh', @_[ 1 .. $#_ ]) == 0 or die "command '$_[0]' failed\n" }

sub volume_path   { return '/srv/volumes/' . $_[0] =~ s/,.*//r =~ tr{:}{/}r }
sub archive_files { return '/srv/archives/' . $_[0] =~ s{.*/}{}r }
sub archive_path  { return '/var/lib/vz/dump/' . $_[0] =~ s{.*/}{}r }
sub root_of       { return "/var/lib/lxc/$_[0]{vmid}/rootfs" }

sub volume_keys { return grep { /^(?:rootfs|(?:mp|scsi)\d+)\z/ && -d volume_path($_[0]{config}{$_}) } reverse sort keys %{ $_[0]{config} } }

sub mount_script {
	my ($guest) = @_;
	return join '', map {
		my $place = root_of($guest) . (($guest->{config}{$_} =~ /,mp=([^,]+)/)[0] // '');
		"mkdir -p $place; mount --bind " . volume_path($guest->{config}{$_}) . " $place; ";
	} volume_keys($guest);
}

# Return the process of a container with files, after starting it.
sub start_container {
	my ($guest) = @_;
	return if $guest->{type} ne 'lxc' || !volume_keys($guest);
	my $unit = "lab-container-$guest->{vmid}";
	shell('systemd-run -q --collect --unit "$1" unshare -mn sh -ec "$2"', $unit, mount_script($guest) . "exec perl -e 'chroot shift; sleep' " . root_of($guest));
	my $pid = 0 + `systemctl show -P MainPID $unit`;
	pause() while (readlink "/proc/$pid/root" // '') eq '/';
	return $pid;
}

sub stop_container { system "systemctl stop lab-container-$_[0]{vmid} 2>/dev/null" }

sub save_files {
	my ($guest, $archive) = @_;
	for my $key (grep { !/^mp/ || $guest->{config}{$_} =~ /backup=1/ } volume_keys($guest)) {
		shell('mkdir -p "$2"; cp -a "$1" "$2/$3"', volume_path($guest->{config}{$key}), archive_files($archive), $key);
	}
}

sub list_volumes {
	my ($storage, $id) = @_;
	print "Volid Format Type Size VMID\n";
	printf "%s:%d/%s raw images %d %d\n", $storage, $id, s{.*/}{}r, 8 << 30, $id for glob "/srv/volumes/$storage/$id/*";
}

sub new_volume {
	my ($storage, $id) = @_;
	my ($volume) = grep { !-e volume_path($_) } map {"$storage:$id/vm-$id-disk-$_.raw"} 0 .. 99;
	shell('mkdir -p "$1"', volume_path($volume));
	return $volume;
}

$API{'get /nodes/\w+/storage/local/content'} = sub {
	require POSIX;
	return [map {
		my ($type, @time) = /vzdump-(\w+)-\d+-(\d+)_(\d+)_(\d+)-(\d+)_(\d+)_(\d+)/;
		typed(content => 'backup', subtype => $type, vmid => $OPTION{vmid}, volid => 'local:backup/' . s{.*/}{}r,
			ctime => POSIX::mktime(reverse(@time[2 .. 5]), $time[1] - 1, $time[0] - 1900));
	} glob "/var/lib/vz/dump/vzdump-*-$OPTION{vmid}-*"];
};

# Until the end, the configuration has only a lock and a new ID. A story holds a restore up with the file restore.slow.
sub restore_guest {
	my ($type, $id, $archive) = @_;
	my $kind = $type eq 'lxc' ? 'CT' : 'VM';
	need_quorum();
	die "unable to restore $kind $id - $kind $id already exists\n" if grep { $_->{vmid} == $id } all_guests();
	my $meta = 'rtime=' . time . '000,uid=' . join '', map { ('a' .. 'z')[rand 26] } 1 .. 20;
	write_file('/etc/pve/' . ($type =~ s/qemu/qemu-server/r) . "/$id.conf", "lock: create\nmeta: $meta\n");
	my $guest = find_guest($NODE, $type, $id);
	print "recovering backed-up configuration from '$archive'\n";
	my %config = read_file(archive_path($archive)) =~ /^([\w.]+): (.*)/mg;
	delete @config{ 'parent', grep { $type eq 'lxc' && /^(?:mp|unused)\d/ } keys %config };
	my @keys = grep {/^(?:rootfs|(?:mp|scsi)\d+)\z/} keys %{ $type eq 'lxc' ? \%OPTION : \%config };
	for my $key (sort @keys) {
		my ($storage, $options) = (delete $OPTION{$key} // $config{$key}) =~ /^(\w+):[^,]*(.*)/;
		$config{$key} = new_volume($OPTION{storage} // $storage, $id) . $options . ($type eq 'lxc' ? ',size=8G' : '');
	}
	pause() while -e "$SHARED/restore.slow";
	guest_task($guest, 'restore', sub {
		return if eval { shell('cp -aT "$1" "$2"', archive_files($archive) . "/$_", volume_path($config{$_})) for @keys; 1 };
		shell('rm -r /srv/volumes/*/"$1" "$2"', $id, $guest->{path});
		die "unable to restore $kind $id - command 'tar xpf -' failed: exit code 2\n";
	});
	if (delete $OPTION{unique}) {
		s/=\K(?:\w\w:){5}\w\w/sprintf 'BC:24:11:%02X:%02X:%02X', map { rand 256 } 1 .. 3/e for @config{ grep {/^net/} keys %config };
		$config{meta} = $meta;
	}
	$guest->{description} = '#' . delete($OPTION{description}) . "\n" if $OPTION{description};
	delete @OPTION{qw(archive storage)};
	save_config({ %$guest, config => { %config, %OPTION } });
}

$CREATE{'lxc restore'} = sub { restore_guest('lxc',  @_) };
$CREATE{'qemu create'} = sub { restore_guest('qemu', $_[0], $OPTION{archive}) };

$VERB{destroy} = sub {
	my ($guest) = @_;
	die "can't remove $guest->{kind} $guest->{vmid} - protection mode enabled\n" if $guest->{config}{protection};
	need_unlocked($guest);
	die "unable to destroy $guest->{kind} $guest->{vmid} - container is running\n" if is_running($guest);
	guest_task($guest, 'destroy', sub {
		shell('rm -r "$1"', $_) for grep { m{/vm-$guest->{vmid}-} && -d } map { volume_path($_) } values %{ $guest->{config} };
		rmdir for glob "/srv/volumes/*/$guest->{vmid}";
		unlink $guest->{path};
	});
};

$VERB{mount} = sub {
	need_unlocked(@_);
	shell(mount_script(@_));
	save_config({ %{ $_[0] }, config => { %{ $_[0]{config} }, lock => 'mounted' } });
};

$VERB{unmount} = sub {
	shell('umount -R "$1"', root_of(@_));
	$VERB{unlock}->(@_);
};

$VERB{'move-volume'} = $VERB{'move-disk'} = sub {
	my ($guest, $key) = @_;
	die "Cannot move to/from 'rootfs'\n" if $key eq 'rootfs';
	my $target = find_guest($NODE, $guest->{type}, $OPTION{'target-vmid'});
	need_unlocked($_) for $guest, $target;
	my $old = delete $guest->{config}{$key};
	my $new = $target->{config}{ $OPTION{'target-volume'} // $OPTION{'target-disk'} } = new_volume($old =~ s/:.*//r, $target->{vmid});
	rename volume_path($old), volume_path($new) or die "$!\n";
	save_config($_) for $guest, $target;
};

# A story holds up the boot of a copy with the file boot.slow.
$VERB{exec} = sub {
	my ($guest, @words) = @_;
	die "container '$guest->{vmid}' not running!\n" if !is_running($guest);
	my $root  = '/proc/' . read_file(pid_file($guest)) . '/root';
	my %state = map { (s{.*/}{}r => read_file($root . read_file($_) =~ s/\n//r) =~ /good/ ? 'running' : 'failed') } glob "$root/etc/services/*";
	print "$_ loaded active running -\n" for grep { "@words" =~ /list-units/ && $state{$_} eq 'running' } sort keys %state;
	print -e "$SHARED/boot.slow" ? "starting\n" : "running\n" if "@words" =~ /is-system-running/;
	return if $words[1] ne 'show';
	print join "\n", map { "Id=$_\nLoadState=" . ($state{$_} ? 'loaded' : 'not-found') . "\nSubState=" . ($state{$_} // 'dead') . "\nMainPID=7\n" }
		grep {/\.service\z/} @words;
};

$CREATE{'qemu guest'} = sub {
	my $guest = find_guest($NODE, 'qemu', $_[1]);
	die "QEMU guest agent is not running\n" if !is_running($guest) || !-e volume_path($guest->{config}{scsi0}) . '/agent';
	print qq([\n   {\n      "disk" : [\n         {\n            "dev" : "/dev/sda1"\n         }\n      ],\n      "mountpoint" : "/"\n   }\n]\n);
};

1;
