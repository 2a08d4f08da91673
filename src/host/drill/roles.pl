
# ---- the roles that a dump of one database does not make ----
#
# They come from a dump of roles. One that is in none is made with the password that the project itself logs in with.

my $DATABASE_OWNER = 'SELECT rolname FROM pg_roles r, pg_database WHERE datname = current_database() AND r.oid = datdba AND NOT rolsuper;';
my $NEW_OWNER      = <<~'END';
	WITH own AS (SELECT classid, objid FROM pg_depend WHERE objid >= 16384 AND refclassid = 'pg_namespace'::regclass AND classid <> 'pg_extension'::regclass
		UNION SELECT tableoid, oid FROM pg_namespace WHERE oid >= 16384 AND nspname !~ '^pg_'
		UNION SELECT tableoid, oid FROM pg_database WHERE datname = current_database()
		EXCEPT SELECT classid, objid FROM pg_depend WHERE deptype = 'e')
	SELECT format('ALTER %s %s OWNER TO %I', type, identity, ?) FROM own, pg_identify_object(classid, objid, 0) ORDER BY type = 'sequence' \gexec
	SELECT format('ALTER LARGE OBJECT %s OWNER TO %I', oid, ?) FROM pg_largeobject_metadata \gexec
	END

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

sub role_names { return split /\n/, server_query(@{ $_[0] }{qw(engine copy)}, '')->($SQL{ $_[0]{engine} }{roles}) }

# Return those of the roles that the server lacks. Without the right to list roles, return none.
sub lacking_roles {
	my ($server, @names) = @_;
	my %has = map { ($_ => 1) } @names ? role_names($server) : ();
	return %has ? grep { !$has{$_} } @names : ();
}

sub role_definition {
	my ($engine, $name, $password) = @_;
	return qq{CREATE ROLE "$name"} . (defined $password ? " LOGIN PASSWORD '" . $password =~ s/'/''/gr . "';\n" : ";\n") if $engine ne 'mysql';
	return "CREATE USER '$name' IDENTIFIED BY '" . $password =~ s/(['\\])/$1$1/gr . "';\n";
}

sub lines_of_role {
	my ($text, $name) = @_;
	return join '', $text =~ /^(?:CREATE|ALTER) .*?(?:ROLE|USER)(?: IF NOT EXISTS)? ["'`]?\Q$name\E["'`;@ ].*\n/mg;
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
	my $lines  = lines_of_role($text, $name) or return 0;
	my @logins = grep { $_->{name} eq $name } @{ $server->{logins} } or return 1;
	my ($hash) = $lines =~ / PASSWORD '([^']+)'/ or return 0;
	return any { is_hash_of(server_query(@$server{qw(engine copy)}, ''), $hash, $_) } @logins;
}

# Return a dump of roles without the lines that would change a role which the server has, or make a namesake of a login.
sub only_new_roles {
	my ($server, $text) = @_;
	my %has    = map { ($_ => 1) } role_names($server), grep { !has_role($server, $text, $_) } uniq map { $_->{name} } @{ $server->{logins} };
	my $change = qr/^(?:(?:CREATE|ALTER|DROP) .*?(?:ROLE|USER)(?: IF(?: NOT)? EXISTS)?|GRANT .* TO) ["'`]?([\w.-]+)/a;
	return join '', grep { !(/$change/ && $has{$1}) } split /^/, $text;
}

# Give a new server the roles that it lacks for one database of a dump. Return {name, source} for each that no dump of roles has.
# Without a source it has no password. A dump of roles that is not `named` may be another server's, and counts only if it has such a role.
sub add_roles {
	my ($server, $dump, $database, $is_new) = @_;
	my ($engine, $copy, $has_roles) = (@$server{qw(engine copy)}, $dump->{header}{has_roles});
	# MariaDB's header claims them even after --ignore-database=mysql.
	return if $has_roles && $engine ne 'mysql';
	my $execute  = sub { output_after(with_input($_[0]), client_command($engine, $copy, '')) };
	my @owners   = grep { !/^pg_/ } owners_in(@$dump{qw(start header)});
	my @users    = grep { $_->{database} eq $database } @{ $server->{logins} };
	my @lacking  = lacking_roles($server, uniq @owners, map { $_->{name} } @users);
	my $is_own   = sub { my ($text) = @_; any { has_role($server, $text, $_) } @lacking };
	if (my $roles = first { $_->{named} || $is_own->($_->{text}) } $has_roles ? () : @{ $server->{role_dumps} }) {
		$execute->($server->{taken} = $roles->{named} ? $roles->{text} : only_new_roles($server, $roles->{text}));
	}
	my @made = map { my $name = $_; first { $_->{name} eq $name } @users, @{ $server->{logins} }, { name => $name } } lacking_roles($server, @lacking);
	$execute->(role_definition($engine, @$_{qw(name password)})) for @made;
	# Without its database, a role could not make further tables.
	my ($owner) = @owners;
	$execute->(qq{ALTER DATABASE "$database" OWNER TO "$owner";\n}) if $owner && ($is_new || any { $_ eq $owner } @lacking);
	return map { +{ %$_{qw(name source)} } } @made;
}

# Return the one of these roles that must have had the database: the only one without rights there, unless another can write.
# The dump would say so if it could only read.
sub heir_among {
	my ($rights, @names) = @_;
	my @without = grep { !defined $rights->{$_} } @names;
	return @without == 1 && !(any { $rights->{$_} } @names) ? $without[0] : undef;
}

# Return the commands that give a database to a role. In a lax mode, MariaDB would make an account for it that has no password.
sub grant_of {
	my ($engine, $name, $database) = @_;
	return $NEW_OWNER =~ s/\?/'$name'/gr if $engine ne 'mysql';
	return "/*M!100000 SET sql_mode = 'NO_AUTO_CREATE_USER' */;\nGRANT ALL ON `" . $database =~ s/_/\\_/gr . "`.* TO '$name';\n";
}

# A dump by pg_dump --no-owner or mariadb-dump does not say who had the database. Give it to its owner, or else to the application's login,
# and add that to $server->{heirs}. Add those that may have lost their rights to $server->{idle}.
sub hand_over {
	my ($server, $dump, $database) = @_;
	my ($engine, $copy, $header) = (@$server{qw(engine copy)}, $dump->{header});
	my %is_made = map { ($_->{name} => 1) } @{ $server->{made} };
	# A dump of the whole server has all the rights of its roles, and so has MariaDB's dump of roles.
	my $is_dumped = sub { $header->{has_roles} || $engine eq 'mysql' && lines_of_role($server->{taken} // '', $_[0]) };
	my @logins    = grep { $_->{database} eq $database && ($is_made{ $_->{name} } || !$is_dumped->($_->{name})) } @{ $server->{logins} };
	return if !@logins && $header->{has_roles};
	my $query       = server_query($engine, $copy, $database);
	my $read_rights = sub { $query->($SQL{$engine}{rights}) =~ /^(.+)\t([012])$/mg };
	my %rights      = $read_rights->() or return;
	my $is_owned    = $header->{is_archive} || grep { !/^pg_/ } owners_in($dump->{start}, $header);
	my @owner       = $engine eq 'mysql' ? () : $query->($DATABASE_OWNER) =~ /^(\w[\w.-]*)$/a;
	# An ordinary role that the server's image has made is for the application too.
	my @likely = uniq map { $_->{name} } grep { $_->{is_application} || ($rights{ $_->{name} } // 0) == 1 } @logins;
	if (my $heir = !$is_owned && heir_among(\%rights, @owner ? @owner : @likely)) {
		output_after(with_input(grant_of($engine, $heir, $database)), client_command($engine, $copy, $database));
		%rights = $read_rights->();
		push @{ $server->{heirs} }, [ $heir, $database ] if $rights{$heir};
	}
	push @{ $server->{idle} }, grep { !defined $rights{$_} } uniq @likely, grep { $is_made{$_} } map { $_->{name} } @logins;
	return;
}

# Return the text of a restored file if it is a dump of this engine's roles. If MariaDB cannot make an account, as without
# its plugin, its grants must not make one that has no password.
sub read_role_dump {
	my ($path, $engine) = @_;
	read(open_dump($path), my $text, $MB);
	my $header = dump_header($text // '');
	return $header && $header->{only_roles} && $header->{engine} eq $engine ? $text =~ s/SQL_MODE='NO_AUTO_VALUE_ON_ZERO\K'/,NO_AUTO_CREATE_USER'/r : undef;
}
