
# Where the backups have the mounts of one project, and which dumps they have. opsdeck-drill asks this right before it
# restores. The answer has private names, and stays on the host.

my $DUMPS_MAX = 2000;
my $DUMP_NAME = qr/\.(?:p?g?sql|(?:pg_?)?dump|dmp|backup)(?:\.(?:gz|bz2|xz|zst|lz4))?\z/;

# Return a piece for a mount in Docker's JSON. It is a `system` mount if it holds no lasting data.
sub piece_of_mount {
	my ($mount) = @_;
	my $source = json_string($mount, 'Source');
	my ($name, undef, $is_disposable) = data_of_mount($mount, '', 0);
	return { type => 'data', name => $source, system => 1 } unless $name;
	my $piece = new_piece($source, $source, disposable => $is_disposable);
	take_sample($piece) or return { %$piece, unlisted => 1 };
	return { %$piece, %{ unless_stuck(sub { glance_at($piece->{paths}[0]) }) } };
}

# Return a function for $on_file that keeps the newest dump of each series in %$dumps.
sub dump_collector {
	my ($dumps, %origin) = @_;
	my @directories = map { @{ $_->{paths} } } map { load_records($_) } glob "$STATE/dumps-*";
	return sub {
		my ($path, $size, $details) = @_;
		my $is_declared = any { is_within($path, $_) } @directories;
		return if $path !~ $DUMP_NAME && $path !~ $PIPED_DUMP && !$is_declared;
		my ($series, $made) = (series_of_dump($path), int min(($details->())[1], $now));
		return if $made < $now - $LONGEST_PAUSE || $dumps->{$series} && $dumps->{$series}{at} >= $made;
		$dumps->{$series} = { %origin, type => 'dump', place => $path, bytes => $size || 0, at => $made, declared => $is_declared ? 1 : 0 };
	};
}

# Print a record for each piece that a current snapshot of the repository has. Return false if that cannot be read.
sub print_places_in {
	my ($words, $dumps, @pieces) = @_;
	my $repository = new_repository(split ' ', $words);
	my $snapshots = list_snapshots($repository) or return 0;
	for my $snapshot (current_snapshots(own_snapshots(@$snapshots))) {
		my %origin = (repository => $words, id => $snapshot->{id});
		$on_file = (any { $_->{engine} } @pieces) ? dump_collector($dumps, %origin) : undef;
		my @answers = search_snapshot($repository, $snapshot, @pieces);
		return 0 if !@answers || any { $_->{unread} } @answers;
		print format_records({ type => 'snapshot', at => $snapshot->{at} }, map { +{ %$_, %origin } }
			grep { $_->{files} || $_->{unsure} || $_->{elsewhere} } @answers);
	}
	return 1;
}

# Each argument is a mount in JSON, or "PROGRAM ACCOUNT REPOSITORY ENV-FILE PASSWORD-FILE".
sub report_places {
	my @arguments = @_;
	@container_paths = map { @{ $_->{paths} } } grep { @{ $_->{containers} } } load_records("$STATE/data");
	my (@pieces, %dumps);
	for my $mount (grep {/^\{/} @arguments) {
		$deadline = time + 100;
		push @pieces, piece_of_mount($mount);
	}
	for my $piece (@pieces) {
		my $since = min(map { int $_->{since} } values %{ $piece->{sample} // {} });
		print format_records({ %$piece{qw(type name system disposable unlisted engine files)}, since => $since });
	}
	my @sought = grep { $_->{files} } @pieces or return;
	for my $words (grep { !/^\{/ } @arguments) {
		print_places_in($words, \%dumps, @sought) or print format_records({ type => 'unread', repository => $words });
	}
	my @newest = sort { $b->{at} <=> $a->{at} || $a->{place} cmp $b->{place} } values %dumps;
	print format_records(splice @newest, 0, $DUMPS_MAX);
}
