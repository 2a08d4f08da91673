# Snapshots, the sizes of disks, and pvesm. The snapshot of a real host is a copy of its files.
use strict;
use warnings;

our (%PROGRAM, %VERB, %API, %OPTION, $SHARED);

# A directory has snapshots only of qcow2 images, and a bind mount has none.
sub has_snapshots {
	my $config = $_[0]{config};
	return !grep { m{^(?:/|local:)} && !/\.qcow2/ } @$config{grep {/^(?:rootfs|mp\d+|scsi\d+)\z/} keys %$config};
}

sub snapshot_text {
	my ($guest, $name) = @_;
	return ($guest->{sections} =~ /(\n\[\Q$name\E\]\n(?:.+\n)*)/)[0] // die "snapshot '$name' does not exist\n";
}

sub snapshot_files { return "$SHARED/snapshot-$_[0]{vmid}-$_[1]" }

$API{'get /nodes/(\w+)/(lxc|qemu)/(\d+)/feature'} = sub { +{hasFeature => 0 + has_snapshots(find_guest(@_))} };

$VERB{snapshot} = sub {
	my ($guest, $name) = @_;
	die "unable to use snapshot name '$name' (reserved name)\n" if $name =~ /^(?:current|vzdump)\z/;
	guest_task($guest, 'snapshot', sub {
		need_unlocked($guest);
		die "snapshot name '$name' already used\n" if eval { snapshot_text($guest, $name) };
		die "snapshot feature is not available\n" if !has_snapshots($guest);
		system 'cp', '-a', $guest->{files}, snapshot_files($guest, $name) if $guest->{host};
		$guest->{sections} .= "\n[$name]\n" . ($OPTION{description} ? "#$OPTION{description}\n" : '')
			. as_lines({%{$guest->{config}}, snaptime => time});
		$guest->{config}{parent} = $name;
		save_config($guest);
	});
};

$VERB{delsnapshot} = sub {
	my ($guest, $name) = @_;
	guest_task($guest, 'delsnapshot', sub {
		my $text = snapshot_text($guest, $name);
		need_unlocked($guest);
		system 'rm', '-rf', snapshot_files($guest, $name);
		$guest->{sections} =~ s/\Q$text\E|^parent: \Q$name\E\n//mg;
		delete $guest->{config}{parent} if ($guest->{config}{parent} // '') eq $name;
		save_config($guest);
	});
};

# The guest is killed, and stays stopped unless --start is given.
$VERB{rollback} = sub {
	my ($guest, $name) = @_;
	guest_task($guest, 'rollback', sub {
		my $text = snapshot_text($guest, $name);
		need_unlocked($guest);
		$VERB{stop}->($guest) if is_running($guest);
		if ($guest->{host}) {
			system 'rm', '-rf', $guest->{files};
			system 'cp', '-a', snapshot_files($guest, $name), $guest->{files};
		}
		$guest->{config} = {$text =~ /^(?!snaptime)(\w+): (.*)/mg, parent => $name};
		save_config($guest);
	});
	$VERB{start}->($guest) if $OPTION{start};
};

# As before version 9.3, this exits with 0 even if its task fails, which a story causes with the file NUMBER.broken.
$VERB{resize} = sub {
	my ($guest, $disk, $size) = @_;
	need_unlocked($guest);
	return warn "unable to resize the volume\n" if -e "$SHARED/$guest->{vmid}.broken";
	$guest->{config}{$disk} =~ s/size=\w+/size=$size/;
	save_config($guest);
};

$PROGRAM{pvesm} = sub {
	return print read_file(archive_path($_[1])) if $_[0] eq 'extractconfig';
	return list_volumes($_[1], $OPTION{vmid}) if $_[0] eq 'list' && !$OPTION{content};
	if ($_[0] eq 'list') {
		print "Volid Format Type Size VMID\n";
		printf "local:backup/%s tar.zst backup %d %d\n", s{.*/}{}r, -s, $OPTION{vmid} for glob "/var/lib/vz/dump/vzdump-*-$OPTION{vmid}-*";
		return;
	}
	print "Name Type Status Total (KiB) Used (KiB) Available (KiB) %\n";
	for my $storage (sections('storage.cfg')) {
		next if $OPTION{storage} && $storage->{id} ne $OPTION{storage};
		next if $OPTION{content} && $storage->{content} !~ /$OPTION{content}/;
		print "$storage->{id} $storage->{type} active 104857600 10485760 94371840 10.00%\n";
	}
};

1;
