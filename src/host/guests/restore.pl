
# ---- opsdeck-guest-restore ----
#
# The part of the verbs restore and copy of the step type guest that reads backups and configurations; see steps/guest_restore.sh.
# The installed program begins with common.pl of opsdeck-images and of opsdeck-drill, and has records.pl, backups.pl, jobs.pl and copies.pl.

sub say_line {
	my ($word, @values) = @_;
	print join(' ', $word, @values) =~ s/[^ -~]/?/gr, "\n" if @values;
}

sub keys_of { return map { $_->{key} } @_ }

# Print how a backup fits the guest whose disks it would replace.
sub compare_with {
	my ($backup, $guest) = @_;
	my %present = map { ($_->{key} => $_) } grep { $_->{storage} } disks_of($guest);
	my @saved   = saved_disks($backup);
	my @misfits = grep { !$present{ $_->{key} } || ($present{ $_->{key} }{path} // '') ne ($_->{path} // '') } @saved;
	say_line('misfit',   keys_of(@misfits));
	say_line('replaces', "$_->{key}=$_->{volume}") for grep {defined} delete @present{ keys_of(@saved) };
	say_line('untouched', sort keys %present);
	my ($old, $new) = map { join ' ', $_->{type}, $_->{settings}{unprivileged} || 0, id_maps($_) } $backup, $guest;
	say_line('incompatible', 1) if $old ne $new;
}

# describe NUMBER BACKUP|newest: print what a review needs, as lines that begin with a word.
sub describe {
	my ($number, $volid) = @_;
	require Digest::SHA;
	my ($entries, $unread) = list_backups($number);
	say_line('unread', @$unread);
	my $entry = first { $volid eq 'newest' || $_->{volid} eq $volid } @$entries;
	return say_line('choices', map { $_->{volid} } splice @$entries, 0, 5) unless $entry;
	say_line('backup', $entry->{volid});
	my $backup = open_backup($number, $entry) // return;
	my $guest  = guest_numbered($number, '*');
	my %is_own = map { ($_ => 1) } macs_of($backup);
	say_line('saved',    $backup->{at});
	say_line('settings', Digest::SHA::sha256_hex($backup->{text}));
	say_line('called',   guest_name($backup) || $number);
	say_line('unsaved',  keys_of(grep { $_->{storage} && !$_->{is_saved} } disks_of($backup)));
	say_line('of-node',  node_settings($backup));
	say_line('was',      grep { ($backup->{settings}{$_} // '') eq '1' } qw(onboot template));
	say_line('for-all',  jobs_for_all());
	say_line('privileged', 1) if is_privileged($backup) || $guest && is_privileged($guest);
	say_line('stranger',   1) if $guest && !is_backup_of($backup, $guest);
	return compare_with($backup, $guest) if $guest;
	say_line('twin', grep { any { $is_own{$_} } macs_of(guest_numbered($_, '*')) } map {m{(\d+)\.conf\z}} config_paths('*', '*'));
}

sub reviewed_backup {
	my ($number, $volid, $sum) = @_;
	require Digest::SHA;
	my $backup = open_backup($number, { volid => $volid }) // die "the backup cannot be read\n";
	die "the backup is no longer the one that the review showed\n" if Digest::SHA::sha256_hex($backup->{text}) ne $sum;
	return $backup;
}

# space NUMBER BACKUP SUM [STORAGE]: print how many MiB each storage needs, and how many are free.
sub space {
	my ($number, $volid, $sum, $storage) = @_;
	my $backup = reviewed_backup($number, $volid, $sum);
	say_line($_->{name}, int($_->{needed} / $MB), defined $_->{free} ? int $_->{free} / $MB : 'none')
		for space_for($backup, place_disks($backup, guest_numbered($number, '*'), $storage));
}

sub record_of { return (records_of(@_))[0] // die "the record of the restore is missing\n" }

# Give a lost guest the settings that had to wait, and let go of it. A volume that was in no backup stays away.
sub release {
	my ($record, $backup) = @_;
	my @keys  = (qw(onboot protection), is_container($backup) ? keys_of(grep { !$_->{storage} } disks_of($backup)) : ());
	my @lines = map {"$_: $backup->{settings}{$_}"} grep { defined $backup->{settings}{$_} } @keys;
	edit_config($record, sub { ($backup->{text} =~ /^(#(?!qmdump#|vzdump#).*)/mg, (grep { !/\A(?:#|onboot:|protection:)/ } @_), @lines) });
	drop_record($record);
}

# make OWNER BACKUP SUM [STORAGE]: restore the guest that `plan` has recorded.
sub make {
	my ($owner, $volid, $sum, $storage) = @_;
	my $record = record_of($owner);
	my $backup = reviewed_backup($record->{original}, $volid, $sum);
	my @disks  = place_disks($backup, guest_numbered($record->{original}, '*'), $storage);
	restore_backup($record, $backup, sub { detail(@_) }, @disks) eq 'restored' or exit 1;
	return $record->{purpose} eq 'lost' ? release($record, $backup) : isolate($record);
}

sub free_slot {
	my %is_taken = map { /\A(unused\d+)\b/ ? ($1 => 1) : () } @_;
	return (first { !$is_taken{$_} } map {"unused$_"} 0 .. 255) // die "the guest has too many unused disks\n";
}

# hand-over OWNER KEY...: make these restored disks unused disks of the original, and print KEY=VOLUME for each.
sub hand_over {
	my ($owner, @keys) = @_;
	my $record = record_of($owner);
	need_recorded_guest($record);
	my %volumes = map { ($_->{key} => $_->{volume}) } disks_of(guest_numbered($record->{number}));
	for my $key (@keys) {
		my $volume = $volumes{$key} // die "the backup has no $key\n";
		# Proxmox does not move a container's root.
		edit_config($record, sub { ((grep { !/\A(?:$key|unused0):/ } @_), "unused0: $volume") });
		my $slot = free_slot(keys %{ guest_numbered($record->{original})->{settings} });
		my ($verb, $option) = is_container($record) ? qw(move-volume --target-volume) : qw(move-disk --target-disk);
		detail(must_proxmox(tool_of($record), $verb, $record->{number}, 'unused0', '--target-vmid', $record->{original}, $option, $slot));
		print "$key=", guest_numbered($record->{original})->{settings}{$slot} // die("$key has not arrived\n"), "\n";
	}
}

sub size_text {
	my ($size, @units) = ($_[0], '', qw(K M G T));
	($size /= 1024, shift @units) while @units > 1 && $size && $size % 1024 == 0;
	return "$size$units[0]";
}

# switch NUMBER KEY=VOLUME...: let a stopped guest use these unused disks. One write changes all, and keeps the old ones as unused.
sub switch_disks {
	my ($number, @pairs) = @_;
	my %wanted = map { split /=/, $_, 2 } @pairs;
	my $guest  = guest_numbered($number) // die "guest $number is not on this node\n";
	# A disk that the guest has had may belong to another number.
	my %owners = $guest->{text} =~ /^unused\d+: (\S*\b(?:vm|subvol)-(\d+)-\S+)/mg;
	my %sizes  = map { volumes_on(s/:.*//r, $owners{$_} // $number) } values %wanted;
	edit_config($guest, sub {
		my @lines = @_;
		die "guest $number is running\n" if is_guest_running($guest);
		my %present = map { ($_->{key} => $_) } disks_of(parse_guest($number, $guest->{type}, join "\n", @lines));
		for my $key (sort keys %wanted) {
			my ($volume, $old) = ($wanted{$key}, $present{$key});
			die "guest $number has no disk $key\n" unless $old && $old->{storage};
			next if $old->{volume} eq $volume;
			die "$volume is no spare disk of guest $number\n" if !defined $sizes{$volume} || any { $_->{volume} eq $volume } values %present;
			$present{$key} = { volume => $volume };
			@lines = grep { !/\A$key:|\Aunused\d+: \Q$volume\E\z/ } @lines;
			push @lines, "$key: " . join(',', $volume, @{ $old->{options} }, 'size=' . size_text($sizes{$volume})), free_slot(@lines) . ": $old->{volume}";
		}
		return @lines;
	});
}

my %ACTIONS = (
	describe    => \&describe,
	space       => \&space,
	plan        => sub { print plan_copy(@_[ 0, 1 ], reviewed_backup(@_[ 2 .. 4 ]))->{number}, "\n" },
	make        => \&make,
	'hand-over' => \&hand_over,
	switch      => \&switch_disks,
	remove      => sub { say_line('foreign', remove_copies(@_)) },
);
my $action = $ACTIONS{ shift // '' } or die "opsdeck-guest-restore is a part of the step type guest, and is not run by hand\n";
$ENV{PATH} = '/usr/sbin:/usr/bin:/sbin:/bin';
$action->(@ARGV);
exit 0;
