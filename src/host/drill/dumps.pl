
# ---- loading dumps into the copy of a database server ----

my %UNPACKERS = ("\x1f\x8b" => 'gzip', 'BZh' => 'bzip2', "\xfd7zX" => 'xz', "\x28\xb5\x2f\xfd" => 'zstd', "\x04\x22\x4d\x18" => 'lz4');
my $DUMP_END  = qr/^-- (?:PostgreSQL database (?:cluster )?dump complete|Dump completed)/m;
# The lines that tell of a failure. A table whose type "does not exist" shows only in the command that was to fill it.
my $ERROR = qr/^(?:.*\b(?:ERROR|FATAL|PANIC)\b|(?:psql|pg_restore): error:|Command was: (?:COPY|INSERT) ).*/m;
# A sound dump gives these if it drops what a new server lacks, makes what that has, or comes from a newer client.
my $HARMLESS_ERROR = qr/already exists|Operation CREATE USER failed|does not exist|cannot (?:be )?drop|must be (?:owner|member)|unrecognized configuration parameter/;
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

# Return a dump of PostgreSQL up to its first rows, which can look like commands.
sub before_rows { return $_[0] =~ s/^-- Data for Name: .*//msr }

# Return what the start of a dump says: {engine, is_archive, has_all, has_roles, only_roles, database}. Return undef if it is no dump.
sub dump_header {
	my ($start) = @_;
	return { engine => 'postgresql', is_archive => 1, database => archive_database($start) } if $start =~ /\A(?:PGDMP|toc\.dat)/;
	my $top    = substr $start, 0, 400;
	my %header = $top =~ /^-- PostgreSQL database (cluster )?dump/m ? (engine => 'postgresql', has_roles => !!$1, has_all => scalar before_rows($start) =~ /^\\connect /m)
		: $top !~ /^-- (?:MySQL|MariaDB) dump/m ? return undef
		: (engine => 'mysql', has_roles => scalar $top =~ /^-- Host: .*Database: *\r?$/m, has_all => scalar $start =~ /^-- Current Database: /m,
			database => ($top =~ /^-- Host: .*Database: (.*\S)/m)[0] // undef);
	return { %header, only_roles => $header{has_roles} && !$header{has_all} && scalar $start =~ $DUMP_END };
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

# The scripts that initialise a new server may have made tables, which would keep those of the dump out. Return true if the
# server had no such database.
sub clear_database {
	my ($engine, $copy, $database, $tuning) = @_;
	my $definition = join '', $engine eq 'mysql' ? () : database_definition($copy, $database);
	my $sql        = qq{DROP DATABASE IF EXISTS "$database";\n} . ($definition || qq{CREATE DATABASE "$database";\n});
	$sql = ($engine eq 'mysql' ? "SET sql_mode = 'ANSI_QUOTES';\n" : $tuning // '') . $sql;
	output_after(with_input($sql), client_command($engine, $copy, $engine eq 'mysql' ? '' : 'template1'));
	return !$definition;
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

# MariaDB's image gives its health check an account with a random password, and keeps that in a file. A dump has the former one.
my $HEALTH_ACCOUNT = q{/*M!100400 SELECT CONCAT('REPLACE mysql.global_priv VALUES (', QUOTE(host), ', ', QUOTE(user), ', 0x', HEX(priv), ');')
	FROM mysql.global_priv WHERE user = 'healthcheck' */;};

# Load a dump into its `targets`, in place of their tables, and return true if it is whole. Add the roles that were made to $server->{made}.
# PostgreSQL needs them for the load. MariaDB grants rights on databases, which only the load may show.
sub fill_databases {
	my ($server, $dump, $errors, $tuning) = @_;
	my ($engine, $copy, $header) = (@$server{qw(engine copy)}, $dump->{header});
	my %is_new    = map { ($_ => clear_database($engine, $copy, $_, $tuning)) } @{ $dump->{targets} };
	my $database  = $header->{has_all} ? '' : $dump->{targets}[0];
	my $add_roles = sub { push @{ $server->{made} }, add_roles($server, $dump, $_, $is_new{$_}) for @_ };
	my $filled    = $database || ($dump->{start} =~ /^CREATE DATABASE "?(\w[\w.-]*)/ma)[0] || 'postgres';
	my $account   = $engine eq 'mysql' && server_query($engine, $copy, '')->($HEALTH_ACCOUNT);
	$add_roles->($filled) if $engine ne 'mysql';
	my $is_whole = pipe_dump(@$dump{qw(pipe start header)}, $copy, $database, $errors);
	my @filled   = $engine eq 'mysql' ? $database || database_names($engine, $copy) : $filled;
	$add_roles->(@filled) if $engine eq 'mysql';
	hand_over($server, $dump, $_) for @filled;
	server_query($engine, $copy, '')->($account) if $account;
	return $is_whole;
}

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
		next if !$header || $header->{only_roles} || $header->{engine} ne $server->{engine};
		my @targets = grep { my $name = $_; any { $_ eq $name } @wanted } targets_of($dump, $header, sort keys %{ $server->{databases} }) or next;
		return { %$dump, pipe => $pipe, start => $start, header => $header, targets => \@targets };
	}
	return undef;
}

# Restore the files that may be dumps of the server's roles, and keep those that are.
sub restore_role_dumps {
	my ($server) = @_;
	for my $dump (@{ $server->{role_dumps} }) {
		my $path = restore($dump, $dump->{place}, new_data_path());
		$dump->{text} = read_role_dump($path, $server->{engine});
		unlink $path;
	}
	@{ $server->{role_dumps} } = grep { $_->{text} } @{ $server->{role_dumps} };
}

# Load dumps until each database has one, beginning with that in $server->{dump}. Return the dump of each database.
sub load_dumps {
	my ($server) = @_;
	my ($copy, %dump_of) = ($server->{copy} = copy_name($server->{container}));
	restore_role_dumps($server);
	my @wanted = sort keys %{ $server->{databases} };
	for (my $dump = delete $server->{dump}; $dump; $dump = @wanted ? next_dump($server, @wanted) : undef) {
		my ($header, $began) = ($dump->{header}, time);
		my $is_whole = fill_databases($server, $dump, "$DISK/data/errors", $QUICK_POSTGRESQL);
		my @made     = splice @{ $server->{made} };
		my @idle     = splice @{ $server->{idle} };
		server_query('mysql', $copy, '')->('FLUSH PRIVILEGES;') if $server->{engine} eq 'mysql';
		$dump->{seconds} = time - $began;
		detail("loaded the dump $dump->{place}");
		detail("no dump makes the role $_->{name}, which gets " . ($_->{source} ? "the password in $_->{source}" : 'no password')) for @made;
		detail("no dump says which rights the role $_ had, so it gets none") for @idle;
		# A dump of several databases may collide with one that is loaded already.
		my @errors = $header->{has_all} && %dump_of ? () : load_errors("$DISK/data/errors");
		fact('dump', file => dump_name($dump), %$dump{qw(named at exposed)}, by => repository_name($dump), content => $is_whole ? 'whole' : 'cut',
			errors => @errors || undef, lost_roles => (grep { !$_->{source} } @made) || undef, lost_rights => @idle || undef);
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
