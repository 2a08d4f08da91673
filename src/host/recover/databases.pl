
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

# Return the databases that a server seems to have by the project's variables, which do not say which of two servers they mean.
# The one called postgres is seldom used, except by monitors.
sub likely_databases {
	my ($project, $usual) = @_;
	my @named = servers_in($project) > 1 ? () : databases_among(map { List::Util::pairs(map { $_ // '' } %{ $_->{environment} // {} }) } services_in($project));
	my @all   = ($usual // '') eq 'postgres' && @named ? @named : ((grep { $_ ne 'postgres' } @named), $usual // ());
	return uniq sort @all;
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

# Return what a backup has for a server: {project, service, engine, paths, dumps, newest, own, others}. $chosen has the `paths` that the
# operator has named, and "DIRECTORY/*" where no visitor can put a file. `newest` has one dump of each series that is not `exposed`.
sub saved_for_server {
	my ($listing, $directory, $service, $chosen, @definition) = @_;
	my $project = read_with_images(@definition);
	my @trusted = $chosen =~ m{^(.+)/\*$}mg;
	my @paths   = grep { !m{/\*\z} } split /\n/, $chosen;
	my ($dumps, $directories) = saved_dumps($listing, @paths);
	my @others = map { +{ directory => $_, name => s{.*/}{}r } } grep { $directory !~ /\Q$_\E\z/ && !lies_in($directory, $_) } @$directories;
	for my $dump (@$dumps) {
		$dump->{exposed} = !(any { lies_in($dump->{place}, $_) } @trusted) && is_exposed($dump, $project, map { $_->{directory} } @others);
	}
	my ($engine) = server_of($project->{services}{$service});
	my %is_seen;
	return { project => $project, own => { name => $project->{name}, directory => $directory }, others => \@others, service => $service,
		engine => $engine, servers => scalar(grep { $_->{engine} eq $engine } servers_in($project)), paths => \@paths, dumps => $dumps,
		newest => [ grep { !$_->{exposed} && !$is_seen{ $_->{series} }++ } @$dumps ] };
}

sub named_dumps {
	my ($saved) = @_;
	return map { my $path = $_; map { +{ %$_, named => 2 } } grep { $_->{place} eq $path } @{ $saved->{dumps} } } @{ $saved->{paths} };
}

sub is_named_after {
	my ($dump, @names) = @_;
	return any { mentions($dump->{place} =~ s{.*/}{}r, $_) } @names;
}

# Return the dumps that a drill would try, each followed by the older ones of its series.
sub likely_dumps {
	my ($saved, @databases) = @_;
	my %series;
	push @{ $series{ $_->{series} } }, $_ for grep { !$_->{exposed} } @{ $saved->{dumps} };
	return map { my $named = $_->{named}; map { +{ %$_, named => $named } } @{ $series{ $_->{series} } } }
		dumps_for($saved->{own}, \@databases, $saved->{newest}, @{ $saved->{others} });
}

# Return the dumps for a server with these databases. `named` is "-" for one that may be a visitor's or another application's.
sub choose_dumps {
	my ($saved, @databases) = @_;
	my @dumps = @{ $saved->{paths} } ? named_dumps($saved) : likely_dumps($saved, @databases);
	# A dump does not say which of two such servers it is from.
	@dumps = grep { is_named_after($_, $saved->{service}, @databases) } @dumps if $saved->{servers} > 1;
	my @unnamed = grep { !$_->{named} && !is_named_after($_, @databases) } @dumps;
	$_->{named} = '-' for 1 < uniq(map { $_->{series} =~ s{.*/}{}r } @unnamed) ? @unnamed : ();
	return @dumps if @{ $saved->{paths} } || any { !may_have_roles($_) } @dumps;
	my $exposed = first { $_->{exposed} && is_in_project($_->{place}, $saved->{own}{directory}, $saved->{project}) } @{ $saved->{dumps} };
	return @dumps, $exposed ? { %$exposed, named => '-' } : ();
}

sub print_dump {
	my ($dump, $database) = @_;
	return print_fields(@$dump{qw(named series)}, $database, @$dump{qw(repository id at host place)}, int 1 + $dump->{bytes} / 1024);
}

# Print "NAMED SERIES DATABASE REPOSITORY ID TIME HOST PLACE KIB" for the dumps that may be of this server, the likeliest first. DATABASE gets
# the dump unless that names its own. $known has the databases that the server had.
sub list_dumps {
	my ($known, @arguments) = @_;
	my $saved     = saved_for_server(@arguments);
	my ($usual)   = first_database($saved->{engine}, $saved->{project}{services}{ $saved->{service} }{environment});
	my @databases = length $known ? split ' ', $known : likely_databases($saved->{project}, $usual);
	my @dumps     = choose_dumps($saved, @databases);
	($_->{database}) = targets_of($_, {}, @databases) for @dumps;
	# A guess must not take the place of a dump that is named after the database.
	undef $usual if $usual && any { ($_->{database} // '') eq $usual && !may_have_roles($_) } @dumps;
	print_dump($_, $_->{database} // $usual) for @dumps;
	return;
}

# Print the same for the files that may be dumps of its roles.
sub list_role_dumps {
	my $saved = saved_for_server(@_);
	my %is_seen;
	print_dump($_) for grep { $_->{bytes} < $MB && !$is_seen{ $_->{place} }++ }
		(map { +{ %$_, named => $saved->{servers} == 1 ? 2 : 0 } } named_dumps($saved)), role_dumps_for(@$saved{qw(own servers newest)}, @{ $saved->{others} });
	return;
}

# Print "cut", "roles", or "whole DATABASE". Print nothing if it is no dump of this engine. One that does not name its database is taken
# for this one, and "-" stands for none that can be used. A dump of several has "*", and their names at the end. The word "+roles" follows if it has those too.
sub examine_dump {
	my ($path, $engine, $database) = @_;
	my $pipe = open_dump($path);
	read($pipe, my $block, $MB);
	my $header = dump_header($block //= '');
	return print "cut\n" if !length $block;
	return if !$header || $header->{engine} ne $engine;
	return print "roles\n" if $header->{only_roles};
	my ($end, %has) = ('');
	do {
		$block = $end . $block;
		$has{ tr/"'`\r//dr =~ s/^-reuse-previous=on dbname=//r } = 1 for $header->{has_all} ? $block =~ /$DATABASE_START{$engine}(.*)(?=\n)/g : ();
		$end = substr $block, -1000;
	} while (read $pipe, $block, $MB);
	return print "cut\n" if !close $pipe || !$header->{is_archive} && $end !~ $DUMP_END;
	my @names = grep {/^\w[\w.-]*\z/a} %has ? sort keys %has : $header->{database} // $database;
	my @words = %has > 1 || %has && !@names ? ('*', @names) : $names[0] // '-';
	push @words, '+roles' if $header->{has_roles};
	return print "whole @words\n";
}

# While an image makes a new database, its server has only a socket, and is soon stopped again.
sub is_listening {
	my ($container) = @_;
	my $state = call_docker('GET', "/containers/$container/json")->{State};
	die "the server has ended\n" if $state->{Status} eq 'exited';
	return any { read_file("/proc/$state->{Pid}/net/$_") =~ /^ *\d+: (?!0B00007F)[0-9A-F]+:\w+ \S+ 0A /m } qw(tcp tcp6);
}

# Load a dump into a server that has just been started. $errors gets the client's messages. Each further argument is "NAMED=PATH" for
# a dump of roles, and the standard input describes the project's containers. Print "tables COUNT", "taken" if such a dump was loaded,
# "made ROLE SOURCE" for each role that no dump makes, "heir ROLE DATABASE" for one that gets a database, "idle ROLE" for a login whose rights no dump has,
# and "absent ROLE" for other roles that had some.
sub load_dump {
	my ($path, $engine, $database, $container, $errors, @role_dumps) = @_;
	my $server = { engine => $engine, copy => $container, logins => [ map { logins_of($_) } @{ from_json(read_all(\*STDIN)) } ],
		role_dumps => [ map { +{ named => substr($_, 0, 1), text => read_role_dump(substr($_, 2), $engine) // '' } } @role_dumps ] };
	my $deadline = time + $START_SECONDS;
	until (is_listening($container) && lets_in($engine, $container)) {
		die "the server does not let its own client in\n" if time > $deadline;
		pause(0.3);
	}
	my $pipe = open_dump($path);
	read($pipe, my $start, $MB);
	my $header    = dump_header($start);
	my $databases = sub { grep { $database eq '*' || $_ eq $database } database_names($engine, $container) };
	my $dump      = { pipe => $pipe, start => $start, header => $header, targets => [ $header->{has_all} ? $databases->() : $database ] };
	fill_databases($server, $dump, $errors) or die "the dump is cut off\n";
	die "$_\n" for load_errors($errors);
	my $tables = map { server_query($engine, $container, $_)->($SQL{$engine}{tables}) =~ /^./mg } $databases->();
	$tables or die "the database has no table\n";
	print_fields('tables', $tables);
	print_fields('taken') if defined $server->{taken};
	print_fields('made', @$_{qw(name source)}) for @{ $server->{made} };
	print_fields('heir', @$_) for @{ $server->{heirs} };
	print_fields('idle', $_) for uniq @{ $server->{idle} };
	print_fields('absent', $_) for $header->{has_roles} ? () : uniq read_file($errors) =~ /ERROR: +role "([\w.-]{1,63})" does not exist/ga;
	return;
}
