
# What the files of a PostgreSQL or MySQL server tell about its databases, so that dumps can be judged.

# How many more tables a server may name. Once they are used up, each database still names its 30 largest.
my $tables_left = 1500;

# Return the start of a file, which is read with its owner's rights.
sub read_as_owner {
	my ($handle) = open_path($_[0], 0) or return '';
	return '' unless -f $handle;
	local $) = '65534 65534';
	local $> = (stat _)[4];
	open my $file, '<', path_of_handle($handle) or return '';
	read $file, my $start, 4e6 or return '';
	close $file;
	return $start;
}

# Return the name of PostgreSQL's database with this number, or nothing. Since version 12, a row of
# pg_database begins with the number and a name of 64 bytes.
sub postgresql_name {
	my ($rows, $number) = ($_[0], pack 'L', $_[1]);
	return (map {/^([\w.-]+)\0+\z/a} $rows =~ /\Q$number\E(?=(.{64}))/gs)[0] // ();
}

# Return the sizes of a PostgreSQL database's tables by their names. A row of pg_class has the name
# at byte 4, the number of the file at 88, and the type at 115, or at 119 since version 18. Rows
# outlast a change, so a renamed table is "OLD/NEW". A dropped one has no file.
sub postgresql_tables {
	my ($directory, $size_of) = @_;
	my $rows = read_as_owner("$directory/1259");
	my (%names_of, %tables);
	while ($rows =~ /[\0\1]\0[pu]r/g) {
		for my $start (grep { $_ >= 0 } pos($rows) - 116, pos($rows) - 120) {
			my ($number, $name, $file) = unpack 'L a64 x20 L', substr $rows, $start, 92;
			push @{ $names_of{$file} }, $1 if $number >= 16384 && $size_of->{$file} && $name =~ /^(\w+)\0+\z/a;
		}
	}
	$tables{ join '/', uniq @{ $names_of{$_} } } = $size_of->{$_} for keys %names_of;
	return %tables;
}

# The directory of a database has codes for a hyphen and a dot.
sub mysql_name { return $_[0] =~ s/\@00(2[de])/chr hex $1/ger }

# MySQL has a file for each table or partition, and some for full-text indexes.
sub mysql_tables {
	my ($size_of) = @_;
	return map { /^(?!fts_)(\w+)(?:#p#.*)?\.(?:ibd|MYD|MAD)\z/ai ? ($1 => $size_of->{$_}) : () } sort keys %$size_of;
}

# Return "DATABASE BYTES TABLE..." with the largest tables that have rows, and a final "+" if there are
# more, or nothing if there are none. Small files do not count for the size, since even an empty table takes some room.
sub describe_database {
	my ($name, $directory, $is_mysql) = @_;
	my ($handle) = open_path($directory, 0) or return;
	my (undef, @lines) = parts_of("\0", qw(timeout -k 1 5 find -H), path_of_handle($handle), qw(-maxdepth 1 -type f -printf), '%P %s\0');
	my %size_of = map {/^(\S+) (\d+)\z/} grep { $is_mysql || /^(\d+)[. ]/ && $1 >= 16384 } @lines or return;
	my %tables  = $is_mysql ? mysql_tables(\%size_of) : postgresql_tables($directory, \%size_of);
	my @largest = sort { $tables{$b} <=> $tables{$a} || $a cmp $b } keys %tables;
	splice @largest, max(30, $tables_left), @largest, '+' if @largest > max(30, $tables_left);
	$tables_left -= @largest;
	return join ' ', $name =~ /^([\w.-]+)\z/a ? $1 : '-', sum0(grep { $_ > 2e6 } values %size_of), @largest;
}

# Tell whether there are files outside this subdirectory, other than those of the server's own account and settings.
sub has_data_beside {
	my ($path, $top) = @_;
	my $has_data;
	my $status = walk($path, 5, sub {
		my ($name, $size) = @{ $_[0] }{qw(name size)};
		$has_data = $size && index($name, $top) != 0 && !disposable_part($name) && $name !~ /(?:_history|[.]bash\w+|[.]profile|[.]co?nf)\z/;
		return !$has_data;
	});
	return $has_data || $status != 0;
}

# Return the engine whose files are in a directory, and the number, names and tables of its users'
# databases. Return nothing if the directory may have other data, since a dump would not hold that.
sub database_in {
	my ($path) = @_;
	my ($handle) = open_path($path, 0) or return;
	my (undef, @directories)
		= parts_of("\0", qw(timeout -k 1 5 find -H), path_of_handle($handle), qw(-xdev -maxdepth 4 -type d -printf), '%P\0');
	my ($top, $mark) = map {m{^(.*/|)(pg_multixact|performance_schema)\z}s} @directories or return;
	return if length $top && has_data_beside($path, $top);
	if ($mark eq 'performance_schema') {
		my @all = map {m{^\Q$top\E(?!(?:mysql|sys|test|performance_schema|lost\+found)\z)(\w[^/]*)\z}} @directories;
		my @few = @all > 60 ? () : @all;
		return (engine => 'mysql', databases => scalar @all, names => [ map { mysql_name($_) } @few ],
			tables => [ map { describe_database(mysql_name($_), "$path/$top$_", 1) } @few ]);
	}
	# The database postgres is there from the start, but can have tables too. Loading a dump of a whole server may give it a new number.
	my @all  = map {m{^\Q$top\Ebase/(\d+)\z}} @directories;
	my @few  = @all > 63 ? () : @all;
	my $rows = read_as_owner("$path/${top}global/1262");
	my ($version) = read_as_owner("$path/${top}PG_VERSION") =~ /^(\d{1,3})\b/;
	my @own = grep { $_ >= 16384 && (!@few || (postgresql_name($rows, $_), '')[0] !~ /^(?:postgres|template[01])\z/) } @all;
	return (engine => 'postgresql', version => $version, databases => scalar @own,
		names  => [ map { postgresql_name($rows, $_) } @few ? @own : () ],
		tables => [ map { describe_database((postgresql_name($rows, $_), '-')[0], "$path/${top}base/$_", 0) } grep { $_ > 1 } @few ]);
}
