
# ---- the records of guests that opsdeck is restoring, or has restored as a copy ----
#
# A record is written before its guest exists, and all nodes share it. It has lines "KEY VALUE":
#   owner, node, type   who makes the guest, where, and whether it is an lxc or a qemu-server
#   purpose             drill, disks (they go to the original), copy (it stays), or lost (the original itself)
#   original            the number of the guest that was backed up
#   token               a random text, which the restore puts into the guest's description
#   stub                what tells the guest's configuration from another, as long as it has no description
#   storages            where its disks are made
# These functions need only read_file.

sub records_directory { return '/etc/pve/priv/opsdeck-copies' }

sub copy_records {
	return grep { $_->{token} && $_->{node} && $_->{type} }
		map { +{ read_file($_) =~ /^(\w+) (.*)/mg, number => m{(\d+)\z}, age => 86400 * (-M $_ // 0) } }
		grep {m{/\d+\z}} glob records_directory() . '/*';
}

sub copy_config_path { return "/etc/pve/nodes/$_[0]{node}/$_[0]{type}/$_[0]{number}.conf" }

# Snapshots and pending changes follow the present settings.
sub present_part { return $_[0] =~ s/^\[.*//msr }

sub is_stub { return $_[0] =~ /^lock: (?:create|destroyed)$/m }

# Proxmox VE 9.3 gives each new guest a random ID. Older versions do not write the file again until the restore has ended.
sub stub_mark {
	my ($path) = @_;
	my $config = present_part(read_file($path));
	return is_stub($config) ? ($config =~ /^meta: .*\b(uid=\w+)/m)[0] // 'time=' . ((stat $path)[9] // 0) : '';
}

# A number proves nothing: somebody else may have taken it first, or after removing the copy.
sub is_recorded_guest {
	my ($record) = @_;
	my $path = copy_config_path($record);
	return 1 if present_part(read_file($path)) =~ /^#opsdeck \Q$record->{token}\E$/m;
	return $record->{stub} && $record->{stub} eq stub_mark($path);
}

# Return the numbers of the guests that exist only during a drill or a restore. The checks leave them out, but not for ever.
sub temporary_guests {
	return map { $_->{number} } grep {
		$_->{purpose} =~ /\A(?:drill|disks)\z/ && $_->{age} < 86400 && (is_recorded_guest($_) || is_stub(read_file(copy_config_path($_))))
	} copy_records();
}

# Return the original of each copy that is only there to be looked at, by the copy's number. It needs no backup.
sub spare_copies {
	return map { @$_{qw(number original)} }
		grep { $_->{purpose} eq 'copy' && is_recorded_guest($_) && present_part(read_file(copy_config_path($_))) =~ /^onboot: 0$/m }
		copy_records();
}
