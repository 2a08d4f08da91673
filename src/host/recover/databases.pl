
# ---- choosing and loading dumps ----

my $START_SECONDS = 300;
# The name of a database follows this in a dump that makes its databases.
my %DATABASE_START = (postgresql => qr/\n\\connect /, mysql => qr/\n-- Current Database: /);

# Return the database that the server's image makes at its first start, or nothing.
sub first_database {
	my ($engine, $variables) = @_;
	my ($name) = grep {length} $engine eq 'mysql' ? @$variables{qw(MARIADB_DATABASE MYSQL_DATABASE)} : (@$variables{qw(POSTGRES_DB POSTGRES_USER)}, 'postgres');
	return grep {/^\w[\w.-]*\z/a} $name // ();
}

# A visitor may have uploaded any file in a volume or in another project, and in what this project's application can write to.
sub is_exposed {
	my ($dump, $project, @directories) = @_;
	my $place       = $dump->{place};
	my $is_relative = @{ $dump->{roots} } && !any { lies_in($place, $_) } @{ $dump->{roots} };
	my $is_shown    = sub {
		my ($path) = @_;
		any { lies_in($place, $_) } $path, $is_relative ? spellings_of($dump, $path, '') : grep { tr{/}{} > 1 } ends_of($path);
	};
	my $is_in    = sub { my ($mount) = @_; ($mount->{source} // return) =~ m{^/} ? $is_shown->($mount->{source}) : index($place, "/$mount->{source}/_data/") >= 0 };
	my @writers  = grep { any { $_->{is_written} && $is_in->($_) } @{ $_->{mounts} } } services_in($project);
	return any { takes_uploads({ Config => { Image => $_->{image} // '' } }) } @writers if @writers;
	return $place =~ m{/_data/} || any { lies_in($place, $_) } @directories;
}

sub is_in_project {
	my ($place, $directory, $project) = @_;
	return any { m{^/} ? lies_in($place, $_) : index($place, "/$_/_data/") >= 0 } $directory, map { $_->{source} // () } map { @{ $_->{mounts} } } services_in($project);
}

# Print "NAMED SERIES DATABASE REPOSITORY ID TIME HOST PLACE KIB" for the dumps that may be of this server, the likeliest first. DATABASE gets
# the dump unless that names its own. $known has the databases that the server had, and $chosen the paths that the operator has named,
# or "DIRECTORY/*" where no visitor can put a file. NAMED is "-" for a dump that may be a visitor's or another application's.
sub list_dumps {
	my ($listing, $directory, $service, $known, $chosen, @definition) = @_;
	my $project = read_with_images(@definition);
	my @trusted = $chosen =~ m{^(.+)/\*$}mg;
	my @paths   = grep { !m{/\*\z} } split /\n/, $chosen;
	my ($dumps, $directories) = saved_dumps($listing, @paths);
	my @others = map { +{ directory => $_, name => s{.*/}{}r } } grep { $directory !~ /\Q$_\E\z/ && !lies_in($directory, $_) } @$directories;
	for my $dump (@$dumps) {
		$dump->{is_safe} = (any { lies_in($dump->{place}, $_) } @trusted) || !is_exposed($dump, $project, map { $_->{directory} } @others);
	}
	my @safe = grep { $_->{is_safe} } @$dumps;
	my %series;
	my @newest    = grep { 1 == push @{ $series{ $_->{series} } }, $_ } @safe;
	my $server    = $project->{services}{$service};
	my ($engine)  = server_of($server);
	my ($usual)   = first_database($engine, $server->{environment});
	my @databases = length $known ? split ' ', $known : $usual // ();
	my @own       = map { my $named = $_->{named}; map { +{ %$_, named => $named } } @{ $series{ $_->{series} } } }
		dumps_for({ name => $project->{name}, directory => $directory }, \@databases, \@newest, @others);
	@own = map { my $path = $_; map { +{ %$_, named => 2 } } grep { $_->{place} eq $path } @$dumps } @paths if @paths;
	# A dump does not say which of two such servers it is from.
	@own = grep { my $name = $_->{place} =~ s{.*/}{}r; any { mentions($name, $_) } $service, @databases } @own
		if 1 < grep { $_->{engine} eq $engine } servers_in($project);
	my $is_unnamed = sub { my $name = $_[0]{place} =~ s{.*/}{}r; !$_[0]{named} && !any { mentions($name, $_) } @databases };
	my %unnamed    = map { ($_->{series} =~ s{.*/}{}r => 1) } grep { $is_unnamed->($_) } @own;
	$_->{named} = '-' for keys %unnamed > 1 ? grep { $is_unnamed->($_) } @own : ();
	my ($exposed) = grep { !$_->{is_safe} && !@paths && is_in_project($_->{place}, $directory, $project) } @$dumps;
	push @own, { %$exposed, named => '-' } if $exposed && !@own;
	($_->{database}) = targets_of($_, {}, @databases) for @own;
	# A guess must not take the place of a dump that is named after the database.
	undef $usual if $usual && any { ($_->{database} // '') eq $usual } @own;
	print_fields(@$_{qw(named series)}, $_->{database} // $usual, @$_{qw(repository id at host place)}, int 1 + $_->{bytes} / 1024) for @own;
	return;
}

# Return a role that owns tables at this start of a dump, and that a new server lacks. An archive has the owner after the command that fills a table.
sub missing_role {
	my ($start, $login) = @_;
	return if $start =~ $CLUSTER_DUMP;
	my @owners = $start =~ /^ALTER TABLE .* OWNER TO "?(\w{1,63})|FROM stdin;\n(?s:.{0,300}?)\0\0\0(\w{1,63})\0\x05\0\0\0false/mga;
	return first { defined && $_ ne ($login // '') && !/^(?:postgres|pg_\w+)\z/ } @owners;
}

# Print "cut", or "whole DATABASE ROLE" with the missing role or "-". Print nothing if it is no dump of this engine. One that does not name
# its database is taken for this one, and "-" stands for none that can be used. A dump of several has "*", and their names at the end.
sub examine_dump {
	my ($path, $engine, $database, $login) = @_;
	my $pipe = open_dump($path);
	read($pipe, my $block, $MB);
	my $header = dump_header($block //= '');
	return print "cut\n" if !length $block;
	return if !$header || $header->{engine} ne $engine;
	my ($role, $end, %has) = (scalar missing_role($block, $login), '');
	do {
		$block = $end . $block;
		$has{ tr/"'`\r//dr =~ s/^-reuse-previous=on dbname=//r } = 1 for $header->{has_all} ? $block =~ /$DATABASE_START{$engine}(.*)(?=\n)/g : ();
		$end = substr $block, -1000;
	} while (read $pipe, $block, $MB);
	return print "cut\n" if !close $pipe || !$header->{is_archive} && $end !~ $DUMP_END;
	my @names = grep {/^\w[\w.-]*\z/a} %has ? sort keys %has : $header->{database} // $database;
	my @words = %has > 1 || %has && !@names ? ('*', $role // '-', @names) : ($names[0] // '-', $role // '-');
	return print "whole @words\n";
}

# While an image makes a new database, its server has only a socket, and is soon stopped again.
sub is_listening {
	my ($container) = @_;
	my $state = call_docker('GET', "/containers/$container/json")->{State};
	die "the server has ended\n" if $state->{Status} eq 'exited';
	return any { read_file("/proc/$state->{Pid}/net/$_") =~ /^ *\d+: (?!0B00007F)[0-9A-F]+:\w+ \S+ 0A /m } qw(tcp tcp6);
}

# Load a dump into a server that has just been started, and print how many tables it has then. $errors gets the client's messages.
sub load_dump {
	my ($path, $engine, $database, $container, $errors) = @_;
	my $deadline = time + $START_SECONDS;
	until (is_listening($container) && lets_in($engine, $container)) {
		die "the server does not let its own client in\n" if time > $deadline;
		pause(0.3);
	}
	my $pipe = open_dump($path);
	read($pipe, my $start, $MB);
	my $header    = dump_header($start);
	my $databases = sub { grep { $database eq '*' || $_ eq $database } database_names($engine, $container) };
	clear_database($engine, $container, $_) for $header->{has_all} ? $databases->() : $database;
	pipe_dump($pipe, $start, $header, $container, $header->{has_all} ? '' : $database, $errors) or die "the dump is cut off\n";
	die "$_\n" for load_errors($errors);
	my $tables = map { server_query($engine, $container, $_)->($SQL{$engine}{tables}) =~ /^./mg } $databases->();
	$tables or die "the database has no table\n";
	return print "$tables\n";
}
