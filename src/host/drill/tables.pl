
# ---- counting the rows of live and restored databases ----
#
# A query is a function that runs SQL and returns lines with tabs. The same code counts on both sides.

# The live server must not be kept busy, and this many rows tell a hollow table from a full one.
my $ROWS_MAX      = 1_000_000;
my $DIFFERING_MAX = 100;

# These scripts run in the server's container, with its own client and the login that its variables name. Their arguments
# are a database, and a program with its arguments.
my %CLIENTS = (
	postgresql => <<~'END',
		export PGUSER="${POSTGRES_USER:-$(cat "${POSTGRES_USER_FILE:-/dev/null}")}" PGDATABASE="${1:-postgres}"
		export PGPASSWORD="${POSTGRES_PASSWORD:-$(cat "${POSTGRES_PASSWORD_FILE:-/dev/null}")}" PGAPPNAME=opsdeck
		PGUSER=${PGUSER:-postgres}
		for directory in /usr/lib/postgresql/*/bin; do PATH=$PATH:$directory; done
		shift
		[ $# -gt 0 ] || set -- psql -XqAt -F "$(printf '\t')"
		exec "$@"
		END
	mysql => <<~'END',
		client=$(command -v mariadb || command -v mysql)
		logs_in() { user=$1; export MYSQL_PWD="${2:-$(cat "${3:-/dev/null}")}"; "$client" -u "$user" -e 'DO 0' </dev/null 2>/dev/null; }
		logs_in root "${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD}" "${MARIADB_ROOT_PASSWORD_FILE:-$MYSQL_ROOT_PASSWORD_FILE}" ||
			logs_in "${MARIADB_USER:-${MYSQL_USER:-root}}" "${MARIADB_PASSWORD:-$MYSQL_PASSWORD}" "${MARIADB_PASSWORD_FILE:-$MYSQL_PASSWORD_FILE}" ||
			exit
		exec "$client" -u "$user" --batch --skip-column-names --force --binary-mode --max-allowed-packet=1G ${1:+"$1"}
		END
);

# `tables` lists the tables that outlast a crash, each with the time of its last change, or 0 if that was before the server's start.
# PostgreSQL's files show a change only after a checkpoint, so later rows of the live server are not `counted`.
# `rights` lists the roles with rights of their own in the database: 0 to read, 1 to write, and 2 for an administrator.
# `counters` lists the tables that number their rows, each with that column and the last number that it has given out.
my %SQL = (
	postgresql => {
		setup     => q{SET default_transaction_read_only = on; SET lock_timeout = '2s';},
		databases => 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate;',
		roles     => 'SELECT rolname FROM pg_roles;',
		rights    => q{SELECT rolname, max(has_table_privilege(r.oid, c.oid, 'INSERT, UPDATE, DELETE')::int + rolsuper::int) FROM pg_roles r, pg_class c
			WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm') AND c.oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
			AND has_any_column_privilege(r.oid, c.oid, 'SELECT, INSERT, UPDATE')
			AND (has_table_privilege(r.oid, c.oid, 'INSERT, UPDATE, DELETE') OR NOT has_any_column_privilege('public', c.oid, 'SELECT')) GROUP BY rolname;},
		tables    => q{\set ON_ERROR_STOP on
			SELECT nspname || '.' || relname, floor(extract(epoch FROM (pg_stat_file(pg_relation_filepath(c.oid), true)).modification))
			FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind = 'r' AND relpersistence = 'p' AND c.oid >= 16384
			AND c.oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e');},
		counted => q{WHERE age(xmin) > (SELECT age(split_part(next_xid, ':', 2)::xid) FROM pg_control_checkpoint())},
		counters => q{SELECT nspname || '.' || relname, attname, pg_sequence_last_value(s::regclass)
			FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped,
			pg_get_serial_sequence(c.oid::regclass::text, attname) s WHERE relkind = 'r' AND c.oid >= 16384 AND s IS NOT NULL;},
	},
	mysql => {
		setup     => q{SET sql_mode = 'ANSI_QUOTES', lock_wait_timeout = 2 /*!80000 , information_schema_stats_expiry = 0 */;},
		databases => q{SELECT schema_name FROM information_schema.schemata
			WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema');},
		roles  => 'SELECT user FROM mysql.user;',
		rights => q{SELECT user, MAX(can) FROM (SELECT user, 2 * (insert_priv = 'Y') AS can FROM mysql.user WHERE select_priv = 'Y'
			UNION SELECT user, insert_priv = 'Y' FROM mysql.db WHERE DATABASE() LIKE db
			UNION SELECT user, table_priv LIKE '%Insert%' FROM mysql.tables_priv WHERE db = DATABASE()
			/*M!100005 UNION SELECT m.user, insert_priv = 'Y' FROM mysql.roles_mapping m JOIN mysql.db d ON d.user = role WHERE DATABASE() LIKE db */) AS rights GROUP BY user;},
		tables => q{SELECT table_name, IFNULL(UNIX_TIMESTAMP(GREATEST(create_time, update_time)), 0), UNIX_TIMESTAMP(create_time)
			FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' AND engine <> 'MEMORY';},
		counters => q{SELECT table_name, column_name, auto_increment - 1 FROM information_schema.tables
			JOIN information_schema.columns USING (table_schema, table_name) WHERE table_schema = DATABASE() AND extra LIKE '%auto_increment%';},
	},
	sqlite => { tables => q{SELECT name, 0 FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%' AND sql NOT LIKE 'CREATE VIRTUAL%';} },
);

sub client_command {
	my ($engine, $container, $database, @program) = @_;
	return (qw(docker exec -i), $container, qw(sh -c), $CLIENTS{$engine}, 'sh', $database, @program);
}

sub server_query {
	my ($engine, $container, $database) = @_;
	return sub { output_after(with_input("$SQL{$engine}{setup}\n$_[0]\n"), client_command($engine, $container, $database)) };
}

sub lets_in { return server_query(@_, '')->('SELECT 1;') eq "1\n" }

sub quoted_table { return join '.', map {qq("$_")} split /\./, $_[0] }

# Return the number of rows by table. A table that is missing or unreadable has none.
sub count_rows {
	my ($query, $condition, @tables) = @_;
	return {} unless @tables;
	my $sql = join "\n", map { "SELECT '$_', count(*) FROM (SELECT 1 FROM " . quoted_table($_) . " $condition LIMIT $ROWS_MAX) AS few;" } @tables;
	return { $query->($sql) =~ /^(\S+)\t(\d+)$/mg };
}

# Return {rows, changed, created} by table, or undef if a server does not list them. Names end up in SQL, so only plain ones count.
sub live_tables {
	my ($engine, $query, $started) = @_;
	my $listed = $query->($SQL{$engine}{tables});
	return undef if $? && $engine ne 'sqlite';
	my (%changed, %created);
	for (split /\n/, $listed) {
		my ($name, $time, $created) = /^([\w\$-]+(?:\.[\w\$-]+)?)\t(\d+)(?:\t(\d+))?/a or next;
		if (my $entry = first { $_ eq $name || "public.$_" eq $name } @without) {
			fact('omitted', name => $entry);
			next;
		}
		($changed{$name}, $created{$name}) = ($time || max($started, $created // 0), $created);
	}
	my $rows = count_rows($query, $SQL{$engine}{counted} // '', keys %changed);
	return { map { ($_ => { rows => $rows->{$_}, changed => $changed{$_}, created => $created{$_} }) } grep { $changed{$_} } keys %$rows };
}

sub database_names { return server_query(@_, '')->($SQL{ $_[0] }{databases}) =~ /^(\w[\w.-]*)$/mga }

# Return the tables of each database of a live server that has some, or undef if it does not show them all.
sub live_databases {
	my ($engine, $container) = @_;
	my @names = database_names($engine, $container->{Id});
	return undef if $?;
	my $started = int(build_time($container->{State}{StartedAt}) // time);
	my %tables  = map { ($_ => live_tables($engine, server_query($engine, $container->{Id}, $_), $started)) } @names;
	return undef if any { !$_ } values %tables;
	return { %tables{ grep { %{ $tables{$_} } } @names } };
}

# A busy table may rightly have been empty in a dump, as a queue is. But the dump has the table's counter, and live rows with
# a number up to that were there already. Store how many there are as `old`.
sub count_old_rows {
	my ($engine, $live_query, $query, $live) = @_;
	for (split /\n/, $query->($SQL{$engine}{counters})) {
		my ($table, $column, $last) = /^(\S+)\t(\w+)\t([1-9]\d*)\z/a or next;
		next if !$live->{$table} || $live->{$table}{rows} < 10;
		$live->{$table}{condition} = qq{WHERE "$column" <= $last};
	}
	my $copy = count_rows($query, '', grep { $live->{$_}{condition} } keys %$live);
	$live->{$_}{old} = count_rows($live_query, $live->{$_}{condition}, $_)->{$_} for grep { !$copy->{$_} } keys %$copy;
}

# Count the live tables in the copy. Report the totals, and the tables that have fewer rows there: the empty ones first, and
# then the oldest. Only the log has their names.
sub report_tables {
	my ($title, $query, $live, %about) = @_;
	my $copy   = count_rows($query, '', keys %$live);
	my @filled = grep { $live->{$_}{rows} } keys %$live;
	my @fewer  = sort { !$copy->{$b} <=> !$copy->{$a} || $live->{$a}{changed} <=> $live->{$b}{changed} || $a cmp $b }
		grep { ($copy->{$_} // -1) < $live->{$_}{rows} } keys %$live;
	detail("the database $title: " . ($about{absent} ? 'missing' : $about{files} // 'loaded'));
	detail("the table $_ has $live->{$_}{rows} rows, and in the copy " . ($copy->{$_} // 'it is missing')) for @fewer;
	fact('database', %about, tables => scalar keys %$live, found => scalar keys %$copy,
		filled => scalar @filled, emptied => scalar(grep { !$copy->{$_} } @filled),
		fewer => [ map { +{ %{ $live->{$_} }{qw(rows changed created old)}, copy => $copy->{$_} } } splice @fewer, 0, $DIFFERING_MAX ]);
}

# Return "sound" or "damaged" for the files of a restored database, or "unchecked" if its image has no program for that.
sub verify_files {
	my ($engine, $container, $database, @tables) = @_;
	if ($engine eq 'mysql') {
		my $sql = join "\n", map { 'CHECK TABLE ' . quoted_table($_) . ';' } @tables;
		return server_query($engine, $container, $database)->($sql) =~ /\terror\t/i || $? ? 'damaged' : 'sound';
	}
	print STDERR substr run(client_command($engine, $container, $database, qw(pg_amcheck --install-missing --heapallindexed))), 0, 4000;
	return $? == 0 ? 'sound' : $? >> 8 == 2 ? 'damaged' : 'unchecked';
}
