
# ---- the logins to databases that a project's variables and files have ----

use Cwd ();

my $SETTINGS_MAX      = 400;
my $FILES_MAX         = 100;
my $SETTING           = qr/\b(\w{1,100}+)["']?[ \t]*(?:=>|[=:,])[ \t]*(?|'((?:[^'\\\n]|\\.)*)'|"((?:[^"\\\n]|\\.)*)"|`([^`\n]*)`|([^\s;]+))/a;
# A file can say where a value is to be found.
my $REFERENCE         = qr/^(?:\$\{|\$[A-Z_]+\z|\$_|\{\{|<%|%env\(|!(?:secret|env_var|ENV)\z|process\.env|[\w.]{0,9}env[\w.]{0,9}[(\[])/a;
my $DATABASE_URL      = qr{^(?:jdbc:)?(?:postg|pgsql|mysql|maria)[\w+]*://(?|([^:@/]+):(.*)@|()())[^@/]*/([^?/;]*)}a;
my $CONFIGURATION     = qr{(?:\.(?:cfg|cnf|conf|env|ini|php|properties|py|rb|toml|ya?ml)|/\.env\.\w+|(?:config|settings)[\w.]*\.js(?:on)?)\z};
my @WEB_CONFIGURATION = map {"/var/www/html/$_"} qw(config/config.php wp-config.php LocalSettings.php);

# Return the places in a mount that configure an application. Whoever can write there controls it, which no uploader does.
# A log or a database may lie among them, and has what visitors send.
sub configuration_in {
	my ($source, $target) = @{ $_[0] }{qw(Source Destination)};
	return $target =~ $CONFIGURATION ? '' : () if -f $source;
	return map { substr $_, length $source } grep {/$CONFIGURATION/} files_in($source) if $target =~ m{^/etc/(?!ssl)|/conf(?:ig)?\z};
	return map { m{^\Q$target\E(/.+)} } @WEB_CONFIGURATION;
}

# Return the text of a small file in a mount, unless a link leads to it. A container can make one at any moment, so ask the open file where it is.
sub text_in_mount {
	my ($source, $place) = @_;
	sysopen my $file, "$source$place", $O_PATH or return '';
	my $open = '/proc/self/fd/' . fileno $file;
	return readlink($open) eq Cwd::abs_path($source) . $place && (-s $file) < $MB / 10 ? read_file($open) : '';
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

# Return the logins of a container, each with its `source`. Those in variables come first. An installer may have used them to make another
# for the files, so only that one `is_application` then. Nor is the login of a server, its exporter or its backup.
sub logins_of {
	my ($container) = @_;
	my $from  = sub { my ($source, @settings) = @_; map { +{ %$_, source => $source } } logins_among(@settings) };
	my @files = map { my $source = $_->{Source}; map { [ $source, $_ ] } configuration_in($_) } mounts_of($container);
	my @in_files     = map { $from->(join('', @$_), settings_in(text_in_mount(@$_))) } splice @files, 0, $FILES_MAX;
	my @in_variables = $from->($container->{Name} =~ s{^/}{}r, variables_of($container));
	my %is_in_file   = map { ($_->{database} => 1) } @in_files;
	$_->{is_application} = takes_uploads($container) for @in_files, grep { !$is_in_file{ $_->{database} } } @in_variables;
	return @in_variables, @in_files;
}
