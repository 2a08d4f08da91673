
# ---- Proxmox guests, their backups and their disks ----
#
# A guest is a hash with its number, its type (lxc or qemu-server), the text of its present configuration, and those settings
# by key. A backup is the same with `volid`, `at` and `by`.

# The files that Proxmox makes must be open to a container's root.
sub proxmox {
	my @command = @_;
	return output_after(sub { umask 022; open STDIN, '<', '/dev/null' or die "cannot read /dev/null: $!\n" }, @command);
}

sub must_proxmox {
	my $text = proxmox(@_);
	die "@_[ 0, 1 ] has failed\n" if $?;
	return $text;
}

# Proxmox prints its warnings before the answer.
sub ask_api { return from_json((must_proxmox(qw(pvesh get), @_, qw(--output-format json)) =~ /^([\[{].*)/ms)[0] // '') }

sub tool_of      { return $_[0]{type} eq 'lxc' ? 'pct' : 'qm' }
sub is_container { return $_[0]{type} eq 'lxc' }
sub this_node    { return (read_file('/etc/pve/.members') =~ /"nodename":\s*"([\w.-]+)"/)[0] // die "/etc/pve is not mounted\n" }

sub parse_guest {
	my ($number, $type, $config) = @_;
	my $text = present_part($config);
	return { number => $number, type => $type, text => $text, settings => { $text =~ /^([a-z][\w.-]*)\s*[:=]\s*(.*)/mg } };
}

sub config_paths { return grep {-e} glob "/etc/pve/nodes/$_[1]/{lxc,qemu-server}/$_[0].conf" }

# Return the guest with this number on this node, or on any if the second argument is '*'.
sub guest_numbered {
	my ($number, $node) = @_;
	my ($path) = config_paths($number, $node // this_node()) or return undef;
	return parse_guest($number, $path =~ m{([^/]+)/[^/]+\z}, read_file($path));
}

sub macs_of { return map {lc} $_[0]{text} =~ /^net\d+: .*?=((?:[[:xdigit:]]{2}:){5}[[:xdigit:]]{2})(?:,|$)/mg }
sub guest_name { return $_[0]{settings}{hostname} // $_[0]{settings}{name} // '' }
sub uid_of  { return (($_[0]{settings}{meta} // '') =~ /\buid=(\w+)/)[0] // '' }
sub id_maps { return $_[0]{text} =~ /^lxc\.idmap\s*[:=]\s*(.*)/mg }

# A container whose map of IDs has the node's root is no better.
sub is_privileged {
	my ($guest) = @_;
	return is_container($guest) && (($guest->{settings}{unprivileged} // '') ne '1' || any { (split ' ')[2] !~ /[1-9]/ } id_maps($guest));
}

# Numbers are used again, so a backup may be that of an earlier guest.
sub is_backup_of {
	my ($backup, $guest) = @_;
	return 0 if $backup->{type} ne $guest->{type};
	return uid_of($backup) eq uid_of($guest) if uid_of($backup) && uid_of($guest);
	my %has_mac = map { ($_ => 1) } macs_of($guest);
	return guest_name($backup) eq guest_name($guest) || any { $has_mac{$_} } macs_of($backup);
}

# Return the disks and mount points. `storage` is missing for a bind mount or a device, and `is_saved` says if vzdump includes it.
sub disks_of {
	my ($guest) = @_;
	my @disks;
	for my $key (sort grep {/\A(?:rootfs|(?:mp|ide|sata|scsi|virtio|efidisk|tpmstate)\d+)\z/} keys %{ $guest->{settings} }) {
		my @parts   = split /,/, $guest->{settings}{$key};
		my %options = map { /=/ ? split /=/, $_, 2 : (volume => $_) } @parts;
		next if ($options{media} // '') eq 'cdrom';
		my $volume    = $options{volume} // $options{file} // '';
		my ($storage) = $volume =~ /\A([a-z][\w.-]*):/i;
		my $is_wanted = ($options{backup} // ($key =~ /\Amp/ ? 0 : 1)) =~ /\A(?:1|on|yes|true)\z/i;
		my ($size, $unit) = ($options{size} // '') =~ /\A([\d.]+)([KMGT]?)\z/;
		push @disks, {
			key      => $key, volume => $volume, storage => $storage,
			path     => $key eq 'rootfs' ? '/' : $options{mp},
			options  => [ grep { /=/ && !/\A(?:volume|file|size|format)=/ } @parts ],
			bytes    => int(($size // 0) * 1024**($unit ? 1 + index 'KMGT', $unit : 0)),
			is_saved => $is_wanted && ($storage || !is_container($guest)) ? 1 : 0,
		};
	}
	return @disks;
}

sub saved_disks { return grep { $_->{is_saved} } disks_of(@_) }

# Return the free bytes of each storage for this content, or undef for one that is enabled but not active.
sub storages_for {
	my @rows = map { [split] } split /\n/, must_proxmox(qw(pvesm status --content), $_[0]);
	return { map { ($_->[0] => $_->[2] eq 'active' ? $_->[5] * 1024 : undef) } grep { ($_->[2] // '') =~ /\A(?:in)?active\z/ } @rows };
}

# Return the size of each volume that belongs to this number.
sub volumes_on {
	my ($storage, $number) = @_;
	return must_proxmox(qw(pvesm list), $storage, '--vmid', $number) =~ /^(\S+)\s+\S+\s+(?:images|rootdir)\s+(\d+)\s+$number\s*$/mg;
}

# Return the backups under this number, the newest first, and the storages that could not be asked.
sub list_backups {
	my ($number) = @_;
	my $storages = storages_for('backup');
	my (@backups, @unread);
	for my $storage (sort keys %$storages) {
		my $list = defined $storages->{$storage}
			&& eval { ask_api("/nodes/localhost/storage/$storage/content", qw(--content backup --vmid), $number) };
		$list ? push @backups, grep { $_->{ctime} && $_->{volid} =~ m{\A[\w.-]+:backup/[\w.:/+-]+\z}a } @$list : push @unread, $storage;
	}
	return ([ sort { $b->{ctime} <=> $a->{ctime} || $a->{volid} cmp $b->{volid} } @backups ], \@unread);
}

# Return the backup that an entry of that list names, or undef if it cannot be read.
sub open_backup {
	my ($number, $entry) = @_;
	my $volid  = $entry->{volid};
	my $config = proxmox(qw(pvesm extractconfig), $volid);
	return undef if $? || $config !~ /\S/;
	my $type = ($entry->{subtype} // '') eq 'lxc' || $volid =~ m{:backup/(?:ct/|vzdump-lxc-)} ? 'lxc' : 'qemu-server';
	return { %{ parse_guest($number, $type, $config) }, volid => $volid, at => $entry->{ctime}, by => $volid =~ m{:backup/(?:ct|vm)/} ? 'PBS' : 'vzdump' };
}

# Choose where each disk of a backup goes: to this storage, or to that of the guest's present disk, or where it was.
sub place_disks {
	my ($backup, $guest, $storage) = @_;
	my %present = map { ($_->{key} => $_->{storage}) } $guest && is_container($guest) ? disks_of($guest) : ();
	return map { +{ %$_, target => $storage || $present{ $_->{key} } || $_->{storage} || 'local' } } saved_disks($backup);
}

# Return {name, needed, free} for each storage that these disks go to. A thin disk counts in full, since a full pool stops all its guests.
sub space_for {
	my ($backup, @disks) = @_;
	my $free = storages_for(is_container($backup) ? 'rootdir' : 'images');
	my %needed;
	$needed{ $_->{target} } += $_->{bytes} for @disks;
	return map { +{ name => $_, needed => $needed{$_}, free => $free->{$_} } } sort keys %needed;
}
