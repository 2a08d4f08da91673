
# ---- the roles that a dump of one database does not make ----
#
# They come from a dump of roles. One that is in none is made with the password that the project itself logs in with.

my $SETTINGS_MAX      = 400;
my $SETTING           = qr/\b(\w{1,100}+)["']?[ \t]*(?:=>|[=:,])[ \t]*(?|'((?:[^'\\\n]|\\.)*)'|"((?:[^"\\\n]|\\.)*)"|`([^`\n]*)`|([^\s;]+))/a;
# A file can say where a value is to be found.
my $REFERENCE         = qr/^(?:\$\{|\$[A-Z_]+\z|\$_|\{\{|<%|%env\(|!(?:secret|env_var|ENV)\z|process\.env|[\w.]{0,9}env[\w.]{0,9}[(\[])/a;
my $DATABASE_URL      = qr{^(?:jdbc:)?(?:postg|pgsql|mysql|maria)[\w+]*://(?|([^:@/]+):(.*)@|()())[^@/]*/([^?/;]*)}a;
my $CONFIGURATION     = qr{(?:\.(?:cfg|cnf|conf|env|ini|php|properties|py|rb|toml|ya?ml)|/\.env\.\w+|(?:config|settings)[\w.]*\.js(?:on)?)\z};
my @WEB_CONFIGURATION = map {"/var/www/html/$_"} qw(config/config.php wp-config.php LocalSettings.php);

# Return the files in a mount that configure an application. Whoever can write there controls it, which no uploader does.
# A log or a database may lie among them, and has what visitors send.
sub configuration_in {
	my ($source, $target) = @{ $_[0] }{qw(Source Destination)};
	return $target =~ $CONFIGURATION ? $source : () if -f $source;
	return grep { /$CONFIGURATION/ && !-l } files_in($source) if $target =~ m{^/etc/(?!ssl)|/conf(?:ig)?\z};
	return grep {defined} map { m{^\Q$target\E(/.+)} ? plain_entry($source, $1) : () } @WEB_CONFIGURATION;
}

# Return [KEY, VALUE] for each setting in a text: a file in any usual format, or a value such as "user=max password=word".
sub settings_in {
	my @words = ($_[0] =~ s{^[ \t]*(?:#|;|//|\*).*}{}mgr) =~ /$SETTING/g;
	return map { [ $_->[0], $_->[1] =~ s/\\([\\'"\$])/$1/gr ] } List::Util::pairs(@words);
}

# Return these settings and those in their values, unless they are for another kind of database.
sub sql_settings { return map { ($_, settings_in($_->[1])) } grep { $_->[0] !~ /clickhouse|couch|influx|mongo|redis|sqlite/i } @_ }

# Return the databases that these settings name, as DB_NAME, "dbname=" or a URL does. DATABASE may also be a switch, or choose an engine.
sub databases_among {
	my $key = qr/(?:^|_)(?:(?:db|database)_*(?:name|database)|database|postgres_db)\z/i;
	return uniq grep { /^[a-z][\w.-]*\z/ai && !/^(?:true|false|yes|no|postgresql|pgsql|mysql|mariadb)\z|sqlite/i }
		map { ($_->[0] =~ $key ? $_->[1] : (), ($_->[1] =~ $DATABASE_URL)[2] // ()) } sql_settings(@_);
}

# Return {name, password, database} for each login to a database among these settings. DB_USER goes with the nearest DB_PASSWORD and DB_NAME,
# or else with any database that they name, or the one of its own name.
sub logins_among {
	my @settings = grep { $_->[0] =~ /user|pass|pwd|name|db|database/i || $_->[1] =~ $DATABASE_URL } sql_settings(@_);
	splice @settings, $SETTINGS_MAX if @settings > $SETTINGS_MAX;
	my ($named) = databases_among(@settings);
	my @logins;
	for my $at (0 .. $#settings) {
		my @parts = map {s/%([[:xdigit:]]{2})/chr hex $1/ger} $settings[$at][1] =~ $DATABASE_URL;
		if (my ($prefix) = $settings[$at][0] =~ /^(|.*(?:db|data|sql|pg|postg).*?)user(?:_?name)?\z/i) {
			my @near     = @settings[ sort { abs($a - $at) <=> abs($b - $at) || $b <=> $a } 0 .. $#settings ];
			my $value_of = sub { my ($key) = @_; ((first { $_->[0] =~ /^$key\z/i } @near) // [])->[1] // '' };
			@parts = ($settings[$at][1], $value_of->("${prefix}(?:pass(?:wd|word)?|pwd)"), $value_of->("${prefix}(?:db|database)(?:_?name)?")
				|| $value_of->("${prefix}name") || $prefix =~ /(?<![a-z])(?:db|database|datasource)_?\z/i && ($named || $settings[$at][1]));
		}
		push @logins, { name => $parts[0], password => $parts[1], database => $parts[2] || '' } if @parts;
	}
	return grep { $_->{name} =~ /^\w[\w.-]{0,62}\z/a && $_->{password} =~ /^[^[:cntrl:]]+\z/a && $_->{password} !~ $REFERENCE } @logins;
}

# Return the only line of a small file, or "".
sub secret_in { return (-s $_[0] // 0) < 1000 && read_file($_[0]) =~ /\A([^\r\n]+)\s*\z/a ? $1 : '' }

# Return [NAME, VALUE] for the variables of a container. The path of a mounted secret stands for its text, and NAME_FILE for NAME.
sub variables_of {
	my ($container) = @_;
	my %source_of = map { ($_->{Destination} => $_->{Source}) } mounts_of($container);
	return map { my $file = $source_of{ $_->[1] =~ s{^file://}{}r }; $file ? [ $_->[0] =~ s/^FILE__|_+FILE\z//r, secret_in($file) ] : $_ }
		map { /^(\w+)=(.*)/s ? [ $1, $2 ] : () } @{ $container->{Config}{Env} // [] };
}

# Return the logins of these containers, each with its `source`. Those in variables come first. `is_tool` is for a server, its exporter or its backup.
sub logins_of {
	my @containers = @_;
	my $from       = sub { my ($source, $is_tool, @settings) = @_; map { +{ %$_, source => $source, is_tool => $is_tool } } logins_among(@settings) };
	my @files      = grep { (-s) && -s _ < $MB / 10 } uniq map { configuration_in($_) } map { mounts_of($_) } @containers;
	return (map { $from->($_->{Name} =~ s{^/}{}r, !takes_uploads($_), variables_of($_)) } @containers),
		map { $from->($_, 0, settings_in(read_file($_))) } splice @files, 0, 100;
}

# Return the roles that own something at this start of a dump, the one with the most first. Rows can look like commands, but have no NUL.
# An archive has the owner after the command that fills a table.
sub owners_in {
	my ($start, $header) = @_;
	return if $header->{engine} eq 'mysql';
	my %count;
	$count{$_}++ for $header->{is_archive} ? $start =~ /FROM stdin;\n(?s:.{0,300}?)\0\0\0(\w[\w.-]{0,62})\0\x05\0\0\0false/ga
		: before_rows($start) =~ /^ALTER .* OWNER TO "?(\w[\w.-]{0,62})"?;/mga;
	my @owners = sort { $count{$b} <=> $count{$a} || $a cmp $b } keys %count;
	return @owners;
}

# Return those of the roles that cannot use the database. Without the right to list roles, return none.
sub lacking_roles {
	my ($engine, $copy, $database, @names) = @_;
	my %has = map { ($_ => 1) } @names ? split /\n/, server_query($engine, $copy, '')->($SQL{$engine}{roles} =~ s/\?/'$database'/r) : ();
	return %has ? grep { !$has{$_} } @names : ();
}

# A role of MariaDB has no rights but those that it is granted, and the dump does not say which it had.
sub role_definition {
	my ($engine, $name, $password, $database) = @_;
	return qq{CREATE ROLE "$name"} . (defined $password ? " LOGIN PASSWORD '" . $password =~ s/'/''/gr . "';\n" : ";\n") if $engine ne 'mysql';
	return "CREATE USER IF NOT EXISTS '$name' IDENTIFIED BY '" . $password =~ s/(['\\])/$1$1/gr . "';\nGRANT ALL ON `" . $database =~ s/_/\\_/gr . "`.* TO '$name';\n";
}

# Return true if a hash from a dump of roles is that of this login. The server computes it, since Perl may lack SHA-256.
sub is_hash_of {
	my ($query, $hash, $login) = @_;
	my $ask   = sub { $query->("$_[0];") =~ s/\n\z//r };
	my $bytes = sub { "decode('" . unpack('H*', $_[0]) . "', 'hex')" };
	my $hmac  = sub { 'sha256(' . $bytes->($_[0] ^ "\x5c" x 64) . ' || sha256(' . $bytes->($_[0] ^ "\x36" x 64) . " || $_[1]))" };
	my $key   = $login->{password};
	return $hash eq $ask->('SELECT PASSWORD(0x' . unpack('H*', $key) . ')') if $hash =~ /^\*/;
	my ($rounds, $salt, $stored) = $hash =~ m{^SCRAM-SHA-256\$(\d{1,5}):([\w+/=]+)\$([\w+/=]+):}a
		or return $hash eq $ask->("SELECT 'md5' || md5(" . $bytes->($key . $login->{name}) . ')');
	$key = pack 'H*', $ask->('SELECT encode(sha256(' . $bytes->($key) . "), 'hex')") if length $key > 64;
	my $salted = '';
	$salted ^= pack 'H*', $_ for split /\n/, $ask->('WITH RECURSIVE r(n, u) AS (SELECT 1, ' . $hmac->($key, "decode('$salt', 'base64') || int4send(1)")
		. ' UNION ALL SELECT n + 1, ' . $hmac->($key, 'u') . " FROM r WHERE n < $rounds) SELECT encode(u, 'hex') FROM r");
	return $stored eq $ask->('SELECT encode(sha256(' . $hmac->($salted, "'Client Key'::bytea") . "), 'base64')");
}

# Return true if a dump of roles has this one. With another password than the project's, it is a namesake on another server.
sub has_role {
	my ($server, $text, $name) = @_;
	my $lines  = join '', $text =~ /^(?:CREATE|ALTER) (?:ROLE|USER(?: IF NOT EXISTS)?) ["'`]?\Q$name\E["'`;@ ].*\n/mg or return 0;
	my @logins = grep { $_->{name} eq $name } @{ $server->{logins} } or return 1;
	my ($hash) = $lines =~ / PASSWORD '([^']+)'/ or return 0;
	return any { is_hash_of(server_query(@$server{qw(engine copy)}, ''), $hash, $_) } @logins;
}

# Return a dump of roles without the lines that would change a role which the server has.
sub only_new_roles {
	my ($engine, $copy, $text) = @_;
	my %has = map { ($_ => 1) } split /\n/, server_query($engine, $copy, '')->($engine eq 'mysql' ? 'SELECT user FROM mysql.user;' : $SQL{$engine}{roles});
	my $change = qr/^(?:(?:CREATE|ALTER|DROP) .*?(?:ROLE|USER)(?: IF(?: NOT)? EXISTS)?|GRANT .* TO(?=.* IDENTIFIED )) ["'`]?([\w.-]+)/a;
	return join '', grep { !(/$change/ && $has{$1}) } split /^/, $text;
}

# Give a new server the roles that it lacks for one database of a dump. Return {name, source} for each that no dump of roles has.
# Without a source it has no password. A dump of roles that is not `named` may be another server's, and counts only if it has such a role.
sub add_roles {
	my ($server, $dump, $database, $is_new) = @_;
	return if $dump->{header}{has_roles};
	my ($engine, $copy) = @$server{qw(engine copy)};
	my $execute  = sub { output_after(with_input($_[0]), client_command($engine, $copy, '')) };
	my @owners   = grep { !/^pg_/ } owners_in(@$dump{qw(start header)});
	my @users    = grep { $_->{database} eq $database } @{ $server->{logins} };
	my @lacking  = lacking_roles($engine, $copy, $database, uniq @owners, map { $_->{name} } @users);
	my $is_own   = sub { my ($text) = @_; any { has_role($server, $text, $_) } @lacking };
	if (my $roles = first { $_->{named} || $is_own->($_->{text}) } @{ $server->{role_dumps} }) {
		$execute->($roles->{named} ? $roles->{text} : only_new_roles($engine, $copy, $roles->{text}));
		$server->{has_taken_roles} = 1;
	}
	my @made = map { my $name = $_; first { $_->{name} eq $name } @users, @{ $server->{logins} }, { name => $name } }
		lacking_roles($engine, $copy, $database, @lacking);
	$execute->(role_definition($engine, @$_{qw(name password)}, $database)) for @made;
	# Without its database, a role could not make further tables.
	my ($owner) = @owners;
	$execute->(qq{ALTER DATABASE "$database" OWNER TO "$owner";\n}) if $owner && ($is_new || any { $_ eq $owner } @lacking);
	return map { +{ %$_{qw(name source)} } } @made;
}

# After a dump by pg_dump --no-owner, all belongs to the administrator. Give it to the database's owner or the application's login,
# unless that role can read a table as it is.
sub hand_over {
	my ($server, $dump, $database) = @_;
	return if $dump->{header}{has_roles} || $dump->{header}{is_archive} || grep { !/^pg_/ } owners_in(@$dump{qw(start header)});
	my $names = join ',', map { $_->{name} } grep { $_->{database} eq $database && !$_->{is_tool} } @{ $server->{logins} };
	output_after(with_input(<<~"END"), client_command(@$server{qw(engine copy)}, $database));
		WITH heir AS (SELECT r.oid, rolname FROM pg_roles r, pg_database, array_position('{$names}'::name[], rolname) place
			WHERE datname = current_database() AND NOT rolsuper AND (r.oid = datdba OR place > 0) ORDER BY r.oid <> datdba, place LIMIT 1),
		own AS (SELECT classid, objid FROM pg_depend WHERE objid >= 16384 AND refclassid = 'pg_namespace'::regclass AND classid <> 'pg_extension'::regclass
			UNION SELECT tableoid, oid FROM pg_namespace WHERE oid >= 16384 AND nspname !~ '^pg_'
			UNION SELECT tableoid, oid FROM pg_database WHERE datname = current_database()
			EXCEPT SELECT classid, objid FROM pg_depend WHERE deptype = 'e')
		SELECT format('ALTER %s %s OWNER TO %I', type, identity, rolname) FROM heir, own, pg_identify_object(classid, objid, 0)
		WHERE NOT EXISTS (SELECT FROM own WHERE classid = 'pg_class'::regclass AND has_table_privilege(heir.oid, objid, 'SELECT'))
		ORDER BY type = 'sequence' \\gexec
		END
	return;
}

# Return the text of a restored file if it is a dump of this engine's roles.
sub read_role_dump {
	my ($path, $engine) = @_;
	read(open_dump($path), my $text, $MB);
	my $header = dump_header($text // '');
	return $header && $header->{only_roles} && $header->{engine} eq $engine ? $text : undef;
}
