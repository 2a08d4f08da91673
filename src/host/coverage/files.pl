
# The files in the last backups of a host that may be dead, for opsdeck-recover. The answer has private names, and stays here.

# Select the snapshots of the host with this name, or with "-" of this host. A repository that knows only one name is taken for
# that host's. The start of an ID selects that snapshot's host instead, and leaves out what came later.
sub snapshots_to_recover {
	my ($name, $chosen, @all) = @_;
	return current_snapshots(grep { $_->{host} eq $chosen->{host} && $_->{at} <= $chosen->{at} } @all) if $chosen;
	my @own = $name eq '-' ? own_snapshots(@all) : snapshots_of([ lc $name ], @all);
	return current_snapshots(@own || uniq(map { $_->{host} } @all) > 1 ? @own : @all);
}

sub print_fields {
	my @fields = @_;
	print join("\t", @fields), "\n" if !any {/[[:cntrl:]]/a} @fields;
	return;
}

sub print_file {
	my ($path, $size, $details) = @_;
	my @dump = $path =~ $DUMP_NAME || $path =~ $PIPED_DUMP ? (int min(($details->())[1], $now), series_of_dump($path)) : ();
	return print_fields('file', $size || 0, $path, @dump);
}

# Print lines with tabs: "snapshot REPOSITORY ID TIME HOST ROOT...", then "file BYTES PATH" for each of its files, with "TIME SERIES"
# for a dump; and "unread REPOSITORY". Each repository is "PROGRAM ACCOUNT NAME ENV-FILE PASSWORD-FILE".
sub report_files {
	my ($name, $id, @repositories) = @_;
	my %listed = map { ($_ => scalar list_snapshots(new_repository(split ' '))) } @repositories;
	my ($chosen) = grep { index($_->{id}, $id) == 0 } map { @{ $_ // [] } } values %listed;
	$on_file = \&print_file;
	for my $words (@repositories) {
		my ($repository, $is_read) = (new_repository(split ' ', $words), $listed{$words});
		for my $snapshot ($is_read && ($chosen || $id eq '-') ? snapshots_to_recover($name, $chosen, @$is_read) : ()) {
			print_fields('snapshot', $words, @$snapshot{qw(id at host)}, @{ $snapshot->{roots} });
			$is_read &&= ($repository->{program} eq 'restic' ? list_restic($repository, $snapshot, {}) : search_borg($repository, $snapshot, [])) == 0;
		}
		print_fields('unread', $words) if !$is_read;
	}
	return;
}
