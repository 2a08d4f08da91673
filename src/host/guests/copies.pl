
# ---- making a guest from a backup, and removing it ----

# A copy keeps only these settings. Anything else could reach the node, the network or the original's data.
my $COMMON_KEY    = qr/arch|cores|cpulimit|cpuunits|memory|meta|nameserver|ostype|searchdomain|tags/;
my $CONTAINER_KEY = qr/cmode|console|entrypoint|env|hostname|lxc\.idmap|swap|timezone|tty|unprivileged/;
my $HARDWARE_KEY  = qr/acpi|balloon|bios|boot|bootdisk|cpu|hotplug|keyboard|kvm|machine|numa|rng0|scsihw|smbios1|sockets|tablet|vcpus|vmgenid/;
my $MACHINE_KEY   = qr/agent|ci(?:password|type|upgrade|user)|ipconfig\d+|localtime|name|sshkeys|$HARDWARE_KEY/;

# Return what a line of a configuration becomes in the copy with this number.
sub line_in_copy {
	my ($line, $number) = @_;
	return $line if $line =~ /\A#opsdeck |\A(?:$COMMON_KEY|$CONTAINER_KEY|$MACHINE_KEY)\s*[:=]|\A(?:serial\d: socket|vga: (?!.*-gl\b).*)\z/;
	return $line if $line =~ m{\A(?:rootfs|[a-z]+\d+): [\w.-]+:(?:$number/)?(?:vm|subvol)-$number-[\w.-]+(?:,|\z)};
	return ($line =~ s/,link_down=\w+//r) . ',link_down=1' if $line =~ /\Anet\d+:/;
	my @features = $line =~ /\Afeatures:/ ? $line =~ /\b((?:nesting|keyctl|fuse)=1)\b/g : ();
	return @features ? 'features: ' . join ',', @features : ();
}

# Return the keys of the settings that give a guest something of its node.
sub node_settings {
	my ($guest) = @_;
	my @keys = grep {/\A(?:hookscript|args|cicustom|ivshmem|lxc\.(?!idmap).*|(?:dev|hostpci|usb|parallel|virtiofs)\d+)\z/} keys %{ $guest->{settings} };
	push @keys, grep { /\Aserial\d/ && $guest->{settings}{$_} ne 'socket' } keys %{ $guest->{settings} };
	push @keys, 'features' if ($guest->{settings}{features} // '') =~ /\b(?:mount|mknod)=/;
	my @sorted = sort @keys, map { $_->{key} } grep { !$_->{storage} } disks_of($guest);
	return @sorted;
}

# Only one process writes each file. So the temporary name is fixed, and the next write takes up what a crash has left.
sub replace_file {
	my ($path, $text) = @_;
	write_file('>', "$path.tmp.opsdeck", $text);
	rename "$path.tmp.opsdeck", $path or die "cannot write $path: $!\n";
}

# Replace the lines of a guest's present settings by what a function makes of them. This holds Proxmox's own lock.
# With $is_all, nothing else stays, such as changes that are pending until its start.
sub edit_config {
	my ($guest, $edit, $is_all) = @_;
	my $number = $guest->{number};
	my ($directory, $name) = is_container($guest) ? ('/run/lock/lxc', "pve-config-$number.lock") : ('/run/lock/qemu-server', "lock-$number.conf");
	mkdir $directory;
	open my $lock, '>>', "$directory/$name" or die "cannot lock guest $number: $!\n";
	flock $lock, LOCK_EX or die "cannot lock guest $number: $!\n";
	my $path = "/etc/pve/$guest->{type}/$number.conf";
	my ($present, $rest) = read_file($path) =~ /\A(.+?)(^\[.*|\z)/ms or die "guest $number has no configuration here\n";
	die "guest $number is locked\n" if $present =~ /^lock:/m;
	replace_file($path, join('', map {"$_\n"} $edit->(split /\n/, $present)) . ($rest && !$is_all ? "\n$rest" : ''));
	close $lock;
}

sub save_record {
	my ($record) = @_;
	mkdir records_directory();
	replace_file(records_directory() . "/$record->{number}",
		join '', map {"$_ $record->{$_}\n"} grep { $record->{$_} } qw(owner node type purpose original token stub storages));
}

sub drop_record { unlink records_directory() . "/$_[0]{number}" }

sub records_of {
	my ($owner) = @_;
	return grep { $_->{owner} eq $owner && $_->{node} eq this_node() } copy_records();
}

# Return a high number, which people do not get from Proxmox. No job, pool, right or HA resource may still name it.
sub free_number {
	my ($rule) = read_file('/etc/pve/datacenter.cfg') =~ /^next-id:(.*\benforce=1.*)/m;
	my %rule   = (lower => 100, upper => 1e6, ($rule // '') =~ /(\w+)=(\d+)/g);
	my %is_named = map { ($_ => 1) } map {/\d+/g} glob('/etc/pve/{firewall,priv/opsdeck-copies}/*'),
		map { read_file("/etc/pve/$_") } qw(.vmlist jobs.cfg vzdump.cron user.cfg replication.cfg ha/resources.cfg ha/rules.cfg);
	my @used = $rule{unique} ? map { [ split /-/ ] } split ' ', read_file('/etc/pve/virtual-guest/used-guest-ids') : ();
	my @free;
	for (my $number = $rule{upper} - 1; $number >= $rule{lower} && @free < 1000; $number--) {
		push @free, $number unless $is_named{$number} || any { $_->[0] <= $number && $number <= $_->[-1] } @used;
	}
	return $free[ rand @free ] // die "next-id in datacenter.cfg leaves no number for a guest\n";
}

# Record that a guest is going to be made from this backup, and return the record.
sub plan_copy {
	my ($owner, $purpose, $backup) = @_;
	drop_record($_) for grep { $_->{purpose} eq 'copy' && $_->{age} > 86400 && !config_paths($_->{number}, '*') } copy_records();
	my $record = {
		owner  => $owner, purpose => $purpose, node => this_node(), type => $backup->{type}, original => $backup->{number},
		number => $purpose eq 'lost' ? $backup->{number} : free_number(),
		token  => read_file('/proc/sys/kernel/random/uuid') =~ tr/0-9a-f//cdr,
	};
	save_record($record);
	exclude_from_jobs($record) if $purpose ne 'lost';
	return $record;
}

# The options are in force from the moment that the guest could start, so a crash leaves nothing that starts at boot.
sub restore_command {
	my ($record, $backup, @disks) = @_;
	my @options = (qw(--onboot 0 --protection 0 --description), "opsdeck $record->{token}");
	push @options, qw(--unique 1 --tags), $record->{purpose} eq 'drill' ? 'opsdeck-drill' : 'opsdeck-copy' if $record->{purpose} ne 'lost';
	if (!is_container($backup)) {
		my $is_moved = any { $_->{target} ne ($_->{storage} // 'local') } @disks;
		return qw(qm create), $record->{number}, '--archive', $backup->{volid}, @options, $is_moved ? ('--storage', $disks[0]{target}) : ();
	}
	# With these, pct takes no mount point from the backup.
	push @options, map { ("--$_->{key}", join ',', sprintf('%s:%.9f', $_->{target}, $_->{bytes} / 2**30) =~ s/\.?0+\z//r, @{ $_->{options} }) } @disks;
	return qw(pct restore), $record->{number}, $backup->{volid}, @options;
}

# Restore a backup, and pass each line of the output to a function. Return 'restored', 'failed', or 'refused' if nothing has begun.
sub restore_backup {
	my ($record, $backup, $log, @disks) = @_;
	# Without a configuration that lists them, the disks of a broken restore are known only by their number.
	$record->{storages} = join ' ', grep { !(() = volumes_on($_, $record->{number})) } uniq map { $_->{target} } @disks;
	save_record($record);
	my $pipe = start_reading(sub { umask 022 }, restore_command($record, $backup, @disks));
	my $has_begun;
	while (my $line = <$pipe>) {
		# Only the task writes to standard output, and it starts once the number is reserved for it.
		save_record($record) if !$has_begun++ && ($record->{stub} = stub_mark(copy_config_path($record)));
		$log->($line =~ s/\s+\z//r);
	}
	return close($pipe) && is_recorded_guest($record) ? 'restored' : $has_begun ? 'failed' : 'refused';
}

sub need_recorded_guest { is_recorded_guest($_[0]) or die "guest $_[0]{number} is not the one that opsdeck has made\n" }

# Take from a restored guest all that a copy must not have. Only one that stays keeps its interfaces, which are disconnected.
sub isolate {
	my ($record) = @_;
	need_recorded_guest($record);
	my @interfaces = $record->{purpose} eq 'copy' ? () : sort grep {/\Anet\d+\z/} keys %{ guest_numbered($record->{number})->{settings} };
	# Proxmox also gives back their addresses.
	must_proxmox(tool_of($record), 'set', $record->{number}, '--delete', join ',', @interfaces) if @interfaces;
	edit_config($record, sub { ("#A copy of guest $record->{original}.", (map { line_in_copy($_, $record->{number}) } @_), 'onboot: 0') }, 1);
}

sub is_guest_running { return must_proxmox(tool_of($_[0]), 'status', $_[0]{number}) !~ /^status: stopped$/m }

# A lock of any other task, such as a backup, stays, and makes this fail.
sub destroy_copy {
	my ($record) = @_;
	my ($number, $tool) = ($record->{number}, tool_of($record));
	my $lock = guest_numbered($number)->{settings}{lock} // '';
	if (is_guest_running($record)) {
		die "guest $number has been started: stop it, or remove it in Proxmox\n" if $record->{purpose} ne 'drill';
		must_proxmox($tool, 'stop', $number);
	}
	my $root = "/var/lib/lxc/$number/rootfs";
	must_run(qw(umount -R), $root) if read_file('/proc/self/mounts') =~ / \Q$root\E /;
	if ($lock =~ /\A(?:create|destroyed|mounted)\z/) {
		# Without its lock a stub would not be recognized, so it gets the token at the same time.
		my $path = copy_config_path($record);
		replace_file($path, "#opsdeck $record->{token}\n" . read_file($path) =~ s/^(?:lock:|#opsdeck ).*\n//mgr);
	}
	if ($lock eq 'create') {
		my %volumes = map { volumes_on($_, $number) } split ' ', $record->{storages} // '';
		my $count   = 0;
		edit_config($record, sub { ((grep { !/\Aunused\d+:/ } @_), map { 'unused' . $count++ . ": $_" } sort keys %volumes) });
	}
	must_proxmox($tool, 'destroy', $number);
	die "guest $number cannot be removed\n" if is_recorded_guest($record);
	run(qw(sh -c), 'systemctl reset-failed "$0" 2>/dev/null', "pve-container\@$number.service");
}

# Remove the guests that this owner has made. Return the numbers that some other guest has now.
sub remove_copies {
	my @foreign;
	for my $record (records_of(@_)) {
		if (is_recorded_guest($record)) {
			destroy_copy($record);
		} elsif (config_paths($record->{number}, '*')) {
			push @foreign, $record->{number};
		}
		end_exclusion($record) if $record->{purpose} ne 'lost';
		drop_record($record);
	}
	return @foreign;
}
