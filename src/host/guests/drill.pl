
# ---- the drill of a Proxmox guest ----
#
# To schedule.pl, a guest is a project whose directory is its number. The copy is a new guest, and the original is only read.

my $OWNER = 'drill';

sub running_guests {
	my @lists = map { must_run("$LIB/opsdeck-pvesh", @$_) } ['/nodes/localhost/lxc'], [qw(/nodes/localhost/qemu --full 1)];
	my @all   = map { @{ from_json((/^(\[.*)/ms)[0] // '') } } @lists;
	return map { +{ name => "guest $_->{vmid} (" . ($_->{name} // '') . ')', directory => $_->{vmid} } }
		sort { $a->{vmid} <=> $b->{vmid} } grep { $_->{status} eq 'running' && !$_->{copy_of} } @all;
}

sub is_backing_up {
	open my $lock, '<', '/run/vzdump.lock' or return 0;
	return !flock $lock, LOCK_EX | LOCK_NB;
}

# Proxmox gives no next run for the old jobs in vzdump.cron, only a schedule such as "sat,sun 02:00".
sub is_job_due {
	my ($job, $minutes) = @_;
	return $job->{'next-run'} < $now + 60 * $minutes if $job->{'next-run'};
	my ($days, $time) = ($job->{schedule} // '') =~ /\A([a-z,]*) ?(\d\d:\d\d)\z/ or return 0;
	return any { /\A(\w+) .* $time:/ && (!$days || index($days, lc $1) >= 0) } map { scalar localtime $now + 60 * $_ } 0 .. $minutes;
}

# A job for all guests would compete with a drill for the storage, and one in vzdump.cron would take the copy. So a drill
# waits until none is due within its time.
sub must_guest_wait {
	my ($project, undef, $minutes) = @_;
	my $is_booting = run(qw(systemctl show -P ActiveState pve-guests.service)) =~ /^(?:de)?activating$/;
	my $must_wait  = $is_booting || is_backing_up() || any {
		($_->{all} || $_->{exclude}) && ($_->{enabled} // 1) && ($_->{node} // this_node()) eq this_node() && is_job_due($_, $minutes + 10)
	} @{ ask_api('/cluster/backup') };
	my $note = state_file('held', $project->{directory});
	$must_wait ? write_file('>', $note, '') : unlink $note;
	return $must_wait;
}

# Let the next drill of this guest run although it is a privileged container.
sub allow_privileged {
	mkdir $STATE, 0700;
	write_file('>', state_file('allowed', $_[0]), '');
}

# drill_without names a thing for all guests, or as NUMBER:NAME for one.
sub is_omitted {
	my ($guest, @names) = @_;
	my %is_named = map { ($_ => 1) } @without;
	my $name     = first { defined && ($is_named{$_} || $is_named{"$guest->{number}:$_"}) } @names;
	fact('omitted', name => $name) if defined $name;
	return defined $name;
}

sub newest_backup {
	my ($guest) = @_;
	my ($entries, $unread) = list_backups($guest->{number});
	give_up('no-backup', unread => $unread->[0]) unless @$entries;
	my $backup = open_backup($guest->{number}, $entries->[0]) // give_up('unrestorable', name => $entries->[0]{volid});
	give_up('no-backup') unless is_backup_of($backup, $guest);
	return $backup;
}

sub need_room {
	my ($backup, $gigabytes, @disks) = @_;
	give_up('unsized', name => $_->{key}) for grep { !$_->{bytes} } @disks;
	my $bytes = sum0 map { $_->{bytes} } @disks;
	give_up('size', needed => $bytes) if $bytes > $gigabytes * 1e9;
	for my $storage (space_for($backup, @disks)) {
		my $allowed = int(($storage->{free} // 0) / 2);
		give_up('space', %$storage{qw(name needed)}, allowed => $allowed) if $storage->{needed} > $allowed;
	}
	my $memory = $MB * ((($backup->{settings}{memory} // '') =~ /(\d+)/)[0] // 512);
	my $spare  = 512 * (read_file('/proc/meminfo') =~ /^MemAvailable:\s*(\d+)/m)[0];
	give_up('memory', needed => $memory, allowed => $spare) if $memory > $spare;
}

# Report the original's disks that the backup lacks, and all else that the copy will not have. Return the other disks.
sub report_gaps {
	my ($guest, $backup) = @_;
	my %in_backup = map { ($_->{key} => $_) } disks_of($backup);
	my @compared;
	fact('withheld', name => $_) for node_settings($guest);
	for my $disk (disks_of($guest)) {
		my ($name, $then) = ($disk->{path} // $disk->{key}, $in_backup{ $disk->{key} });
		my $is_saved = $then && $then->{is_saved};
		if (!$is_saved && !$disk->{storage}) {
			fact('omitted', name => $name);
		} elsif ($disk->{key} ne 'rootfs' && is_omitted($guest, @$disk{qw(path key)})) {
			fact('withheld', name => $name) unless $is_saved;
		} elsif ($is_saved) {
			push @compared, $disk;
		} else {
			fact('gap', name => $name, key => $disk->{key}, is_new => !$then && $disk->{is_saved} ? 1 : undef);
		}
	}
	return @compared;
}

# Return false if the copy lacks files.
sub compare_files {
	my ($guest, $record, $backup, @disks) = @_;
	my $init    = init_of($guest->{number}) // give_up('stopped');
	my @skipped = grep { m{\A/} && -e "/proc/$init/root$_" && is_omitted($guest, $_) } uniq map {s/\A$guest->{number}://r} @without;
	my $lacking = 0;
	proxmox(qw(pct mount), $record->{number});
	give_up('unrestorable', name => $backup->{volid}) if $?;
	for my $disk (@disks) {
		my ($files, $missing) = compare_disk("/proc/$init/root", "/var/lib/lxc/$record->{number}/rootfs", $disk->{path}, $backup->{at}, @skipped);
		fact('data', name => $disk->{path}, %$backup{qw(at by)}, files => $files, missing => $missing || undef);
		$lacking += $missing;
	}
	must_proxmox(qw(pct unmount), $record->{number});
	return !$lacking;
}

sub restore_for_drill {
	my ($backup, @disks) = @_;
	give_up('busy') if is_backing_up();
	my $record = plan_copy($OWNER, 'drill', $backup);
	keep_excluded($record);
	my $outcome = restore_backup($record, $backup, sub { detail(@_) }, @disks);
	if ($outcome ne 'restored') {
		my $is_reachable = defined storages_for('backup')->{ $backup->{volid} =~ s/:.*//r } && read_file('/etc/pve/.members') !~ /"quorate": 0/;
		give_up($outcome eq 'failed' && $is_reachable ? 'unrestorable' : 'lost', name => $backup->{volid});
	}
	isolate($record);
	return $record;
}

sub drill_guest {
	(my ($number, $gigabytes), @without) = @_;
	# systemd would take an end by SIGTERM, as in a reboot, for a success.
	local $SIG{TERM} = sub { kill 'KILL', $$ };
	my $is_allowed = unlink state_file('allowed', $number);
	my $guest      = guest_numbered($number) // give_up('stopped');
	give_up('no-data') if any { $_ eq $number } @without;
	give_up('privileged') if is_privileged($guest) && !$is_allowed;
	my $live = is_container($guest) ? look_at_container($guest) : { mounts => agent_mounts($number) // give_up('no-agent') };
	my $backup = newest_backup($guest);
	give_up('privileged') if is_privileged($backup) && !$is_allowed;
	give_up('no-backup', without_agent => 1) if !is_container($guest) && ($backup->{settings}{agent} // '') !~ /(?:\A|enabled=)1/;
	my @compared = report_gaps($guest, $backup);
	my @disks    = place_disks($backup, $guest);
	need_room($backup, $gigabytes, @disks);
	my $record = restore_for_drill($backup, @disks);
	# The archive may have been replaced since its configuration was read.
	give_up('privileged') if is_privileged(guest_numbered($record->{number})) && !$is_allowed;
	fact('data', name => 'its disks', %$backup{qw(at by)}) unless is_container($guest);
	if (!is_container($guest) || compare_files($guest, $record, $backup, @compared)) {
		need_recorded_guest($record);
		detail(proxmox(tool_of($record), 'start', $record->{number}));
		# That is more likely the node's fault than the backup's.
		give_up('start') if $?;
		(is_container($guest) ? \&try_container : \&try_machine)->($record->{number}, $live);
	}
	fact('done');
}

# This also runs if no drill seems to be left over, because a power cut can lose the drill's own files.
sub remove_drilled_guests {
	for my $number (remove_copies($OWNER)) {
		fact('foreign', number => $number) if -e $FACTS;
	}
}
