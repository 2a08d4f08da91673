
# ---- loading dumps into the copy of a database server ----

my %UNPACKERS = ("\x1f\x8b" => 'gzip', 'BZh' => 'bzip2', "\xfd7zX" => 'xz', "\x28\xb5\x2f\xfd" => 'zstd', "\x04\x22\x4d\x18" => 'lz4');
my $DUMP_END  = qr/^-- (?:PostgreSQL database (?:cluster )?dump complete|Dump completed)/m;
my $CLUSTER_DUMP = qr/^-- PostgreSQL database cluster dump/m;
# The lines that tell of a failure. A table whose type "does not exist" shows only in the command that was to fill it.
my $ERROR = qr/^(?:.*\b(?:ERROR|FATAL|PANIC)\b|(?:psql|pg_restore): error:|Command was: (?:COPY|INSERT) ).*/m;
# A sound dump gives these if it drops what a new server lacks, makes what that has, or comes from a newer client.
my $HARMLESS_ERROR = qr/already exists|does not exist|cannot (?:be )?drop|must be (?:owner|member)|unrecognized configuration parameter/;
my $F_SETPIPE_SZ = 1031;
# A copy need not outlast a crash.
my $QUICK_POSTGRESQL = join '', (map {"ALTER SYSTEM SET $_ = off;\n"} qw(fsync full_page_writes wal_init_zero)), "SELECT pg_reload_conf();\n";

# Give a pipe room for a megabyte, and take away Perl's small buffer. The unpacker and the server then need not take turns.
sub widen {
	my ($pipe) = @_;
	fcntl $pipe, $F_SETPIPE_SZ, $MB;
	binmode $pipe, ':pop';
	return $pipe;
}

# Return a pipe with the content of a restored dump. It is unpacked without rights.
sub open_dump {
	my ($path) = @_;
	open my $file, '<', $path or die "cannot read a dump: $!\n";
	sysread($file, my $start, 4);
	my $magic = first { index($start // '', $_) == 0 } keys %UNPACKERS;
	give_up('program', program => $UNPACKERS{$magic}) if $magic && !any { -x "$_/$UNPACKERS{$magic}" } split /:/, $ENV{PATH};
	return widen(start_reading(sub { open STDIN, '<', $path or die "$!\n"; drop_rights() if $> == 0 }, $magic ? ($UNPACKERS{$magic}, '-dc') : 'cat'));
}

# The header of an archive has its version, the sizes of its numbers, its format, its compression, a time, and the name of its database.
sub archive_database {
	my ($minor, $rest) = substr($_[0], 0, 1024) =~ /PGDMP\x01(.).\x04\x08.(.*)/s or return undef;
	return (unpack((ord $minor < 15 ? 'x41' : 'x37') . ' V/a', $rest . "\0" x 45))[0] || undef;
}

# Return what the start of a dump says: {engine, is_archive, has_all, database}. Return undef if it is no dump, or has only roles.
sub dump_header {
	my ($start) = @_;
	return { engine => 'postgresql', is_archive => 1, database => archive_database($start) } if $start =~ /\A(?:PGDMP|toc\.dat)/;
	my $top = substr $start, 0, 400;
	return undef if $top =~ $CLUSTER_DUMP && $start =~ $DUMP_END && $start !~ /^\\connect /m;
	return { engine => 'postgresql', has_all => scalar $start =~ /^\\connect /m } if $top =~ /^-- PostgreSQL database (?:cluster )?dump/m;
	return undef if $top !~ /^-- (?:MySQL|MariaDB) dump/m;
	return { engine => 'mysql', has_all => scalar $start =~ /^-- Current Database: /m, database => ($top =~ /^-- Host: .*Database: (.*\S)/m)[0] // undef };
}

# Return the databases among the live ones that a dump is for.
sub targets_of {
	my ($dump, $header, @databases) = @_;
	return grep { $_ eq $header->{database} } @databases if $header->{database} && !$header->{has_all};
	return @databases if $header->{has_all} || @databases == 1;
	return (sort { length $b <=> length $a } grep { mentions($dump->{place} =~ s{.*/}{}sr, $_) } @databases)[0] // ();
}

# Return the commands that make a database of PostgreSQL as it is, with its owner, locale, settings and grants.
sub database_definition {
	my ($copy, $database) = @_;
	return if !any { $_ eq $database } database_names('postgresql', $copy);
	my $dump = output_after(with_input(''), client_command('postgresql', $copy, $database, qw(pg_dump --create --schema-only --exclude-schema=*)));
	return $dump =~ /^(?:CREATE|ALTER|GRANT|REVOKE) .*\bDATABASE .*;\n/mg;
}

# The scripts that initialise a new server may have made tables, which would keep those of the dump out.
sub clear_database {
	my ($engine, $copy, $database, $tuning) = @_;
	my $definition = join '', $engine eq 'mysql' ? () : database_definition($copy, $database);
	my $sql        = qq{DROP DATABASE IF EXISTS "$database";\n} . ($definition || qq{CREATE DATABASE "$database";\n});
	$sql = ($engine eq 'mysql' ? "SET sql_mode = 'ANSI_QUOTES';\n" : $tuning // '') . $sql;
	output_after(with_input($sql), client_command($engine, $copy, $engine eq 'mysql' ? '' : 'template1'));
}

# Pass a dump to the client, and return true if it is whole. The client's status proves nothing: it is 0 for a cut dump, and
# not 0 for a role that exists. So a dump must end as its program ends it. A status above 1 means that the client gave up.
sub pipe_dump {
	my ($dump, $start, $header, $copy, $database, $errors) = @_;
	my @program = $header->{is_archive} ? (qw(pg_restore -d), $database) : ();
	local $SIG{PIPE} = 'IGNORE';
	open my $client, '|-', qw(sh -c), '{ "$@" 2>&1 >/dev/null || [ $? = 1 ] || echo "ERROR: the client has ended early"; } | tail -c 4000000 >"$0"',
		$errors, client_command($header->{engine}, $copy, $database, @program) or die "cannot start the client: $!\n";
	widen($client);
	my ($block, $end) = ($start, '');
	while (length $block) {
		print {$client} $block;
		$end = substr $end . $block, -1000;
		read $dump, $block, $MB / 4 or last;
	}
	close $client;
	my $is_unpacked = close $dump;
	print STDERR my $said = read_file($errors) =~ s/.*(?=.{4000})//sr;
	return $is_unpacked && $said !~ /could not read from input file|could not find (?:header|block)|could not uncompress/ if $header->{is_archive};
	return $is_unpacked && $end =~ $DUMP_END;
}

# Return the lines in this file of a client's messages that make a recovery fail.
sub load_errors { return grep { !/$HARMLESS_ERROR/ } read_file($_[0]) =~ /$ERROR/g }

# The name of an exposed dump is the application's data.
sub dump_name { return $_[0]{exposed} ? "in an application's data" : $_[0]{place} }

# Restore the first of the server's dumps that fits a database which has none yet, and return it with its `header` and `targets`.
sub next_dump {
	my ($server, @wanted) = @_;
	while (my $dump = shift @{ $server->{dumps} }) {
		my $path = restore($dump, $dump->{exposed} ? 'a dump' : $dump->{place}, new_data_path());
		my $pipe = open_dump($path);
		read($pipe, my $start, $MB);
		unlink $path;
		my $header = dump_header($start // '');
		fact('dump', file => dump_name($dump), %$dump{qw(named at)}, content => 'empty') if !length $start;
		next if !$header || $header->{engine} ne $server->{engine};
		my @targets = grep { my $name = $_; any { $_ eq $name } @wanted } targets_of($dump, $header, sort keys %{ $server->{databases} }) or next;
		return { %$dump, pipe => $pipe, start => $start, header => $header, targets => \@targets };
	}
	return undef;
}

# Load dumps until each database has one, beginning with that in $server->{dump}. Return the dump of each database.
sub load_dumps {
	my ($server) = @_;
	my ($copy, %dump_of) = (copy_name($server->{container}));
	my @wanted = sort keys %{ $server->{databases} };
	for (my $dump = delete $server->{dump}; $dump; $dump = @wanted ? next_dump($server, @wanted) : undef) {
		my ($header, $began) = ($dump->{header}, time);
		clear_database($server->{engine}, $copy, $_, $QUICK_POSTGRESQL) for @{ $dump->{targets} };
		my $is_whole = pipe_dump(@$dump{qw(pipe start header)}, $copy, $header->{has_all} ? '' : $dump->{targets}[0], "$DISK/data/errors");
		$dump->{seconds} = time - $began;
		detail("loaded the dump $dump->{place}");
		# A dump of several databases may collide with one that is loaded already.
		my @errors = $header->{has_all} && %dump_of ? () : load_errors("$DISK/data/errors");
		fact('dump', file => dump_name($dump), %$dump{qw(named at exposed)}, by => repository_name($dump), content => $is_whole ? 'whole' : 'cut',
			errors => @errors || undef);
		$server->{is_broken} ||= !$is_whole;
		my $query = sub { server_query($server->{engine}, $copy, $_[0]) };
		# A dump of several databases may lack some, which can have dumps of their own.
		$dump_of{$_} = $dump for grep { !$header->{has_all} || $query->($_)->($SQL{ $server->{engine} }{tables}) } @{ $dump->{targets} };
		@wanted = grep { !$dump_of{$_} } @wanted;
	}
	return \%dump_of;
}

# Load or verify the databases of a server whose copy has started, and report their tables.
sub report_server {
	my ($server) = @_;
	my ($engine, $copy) = ($server->{engine}, copy_name($server->{container}));
	my $dump_of = $server->{way} eq 'dump' ? load_dumps($server) : undef;
	my %is_there = map { ($_ => 1) } $dump_of ? keys %$dump_of : database_names($engine, $copy);
	for my $name (sort keys %{ $server->{databases} }) {
		my $tables = $server->{databases}{$name};
		my %about = !$is_there{$name} ? (absent => $dump_of && $server->{saved} ? 'dump' : 'all')
			: $dump_of ? %{ $dump_of->{$name} }{qw(at seconds named)}
			: (at => $server->{saved}{at}, files => verify_files($engine, $copy, $name, keys %$tables));
		my $query = server_query($engine, $copy, $name);
		count_old_rows($engine, server_query($engine, $server->{container}{Id}, $name), $query, $tables) if $dump_of && $is_there{$name};
		report_tables($name, $query, $tables, name => $server->{name}, %about);
		$server->{is_broken} ||= ($about{files} // '') eq 'damaged';
	}
}
