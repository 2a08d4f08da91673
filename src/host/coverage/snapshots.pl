
# Which snapshots of a repository count: the newest of each series that this host still makes.
# A repository is {program, location, account, command}. A snapshot is {id, at, host, series, roots}.

my $SERIES_MAX = 150;

# Convert a time like 2026-11-22T03:00:00.5+01:00 to epoch seconds. The program runs with TZ=UTC.
sub epoch {
	my @part = $_[0] =~ /^"(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)[.\d]*(?:Z|([-+])(\d\d):(\d\d))/ or return 0;
	my $offset = $part[6] ? "$part[6]1" * ($part[7] * 3600 + $part[8] * 60) : 0;
	return (POSIX::mktime(@part[ 5, 4, 3, 2 ], $part[1] - 1, $part[0] - 1900) // 0) - $offset;
}

sub restic_snapshot {
	my ($json) = @_;
	my ($id) = json_string($json, 'id') =~ /^([0-9a-f]{64})\z/ or return;
	my @roots = grep { m{^/[^\0]{0,1000}\z} } json_strings($json, 'paths');
	return { id => $id, at => epoch($json), host => json_string($json, 'hostname'), roots => \@roots,
		series => join "\0", sort(@roots), map { undated($_) } json_strings($json, 'tags') };
}

sub borg_snapshot {
	my ($id, $at, $host, $name) = $_[0] =~ /^([0-9a-f]{64}) (\d{1,11}) (\S*) (.+)\z/s or return;
	return if $name =~ /\.checkpoint(?:\.\d+)?\z/;
	return { id => $id, at => $at, host => $host, roots => [], series => undated($name), archive => $name };
}

# Return a list of all snapshots, or undef if the repository cannot be read.
sub list_snapshots {
	my ($repository) = @_;
	my $is_restic = $repository->{program} eq 'restic';
	my ($status, @parts) = $is_restic
		? parts_of('{"time":', @{ $repository->{command} }, qw(--no-cache --no-lock snapshots --json))
		: parts_of("\0", @{ $repository->{command} }, qw(list --format), '{id} {time:%s} {hostname} {archive}{NUL}');
	return $status == 0 ? [ map { $is_restic ? restic_snapshot($_) : borg_snapshot($_) } @parts ] : undef;
}

sub host_names { return map { lc(read_file($_)) =~ /(\S+)/ } "$ROOT/proc/sys/kernel/hostname", "$LIB/name" }

# Select the snapshots that have the name of this host, with or without its domain, or else its
# name in fleet.yml.
sub own_snapshots { return snapshots_of([ host_names() ], @_) }

sub snapshots_of {
	my ($names, @snapshots) = @_;
	for my $name (@$names) {
		my @own = grep { index(lc "$_->{host}.", "$name.") == 0 || index("$name.", lc "$_->{host}.") == 0 } @snapshots;
		return @own if @own;
	}
	return;
}

# A series has ended if others have gone on for a long time without it, or if a later series with
# one of its paths has taken its turn. Each series is a list of snapshots, newest first.
sub has_ended {
	my ($series, @all) = @_;
	my $last     = $series->[0]{at};
	my $pause    = max(0, map { $series->[ $_ - 1 ]{at} - $series->[$_]{at} } 1 .. min(5, $#$series));
	my $patience = @$series < 3 ? $LONGEST_PAUSE : min($LONGEST_PAUSE, max(4 * $DAY, 2 * $pause));
	return 1 if $all[0][0]{at} > $last + $patience;
	my %is_root = map { $_ => 1 } @{ $series->[0]{roots} };
	my @successors = grep { $_->[-1]{at} > $last && $_->[0]{at} > $last + $pause - 600 } @all;
	return any { $is_root{$_} } map { @{ $_->[0]{roots} } } @successors;
}

sub current_snapshots {
	my %series;
	push @{ $series{ $_->{series} } }, $_ for sort { $b->{at} <=> $a->{at} } reverse grep { $_->{at} < $now + $DAY } @_;
	my @all = sort { $b->[0]{at} <=> $a->[0]{at} } @series{ sort keys %series };
	splice @all, $SERIES_MAX if @all > $SERIES_MAX;
	return map { $_->[0] } grep { !has_ended($_, @all) } @all;
}
