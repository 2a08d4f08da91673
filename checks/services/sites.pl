# Finds the sites of nginx, Apache and Caddy, and the names of resolvers. Only literal values count.
#
# A site is {names, listens, paths}. Each of listens is [SCHEME, PORT, ADDRESS], where the address may be
# missing. paths maps each path to its upstreams, which are URLs or "unix:PATH". The path $SCRIPTS stands for those of PHP.
#
# This reads the files of nginx and Apache without privileges. "nginx -T" would need root, and it
# creates and changes the files and directories that the configuration names.

# Maps what cannot be probed to the reason.
my %not_probed;
my $files_left = 2000;
my @files_read;
my $SCRIPTS = '*.php';
# Maps each port on which nginx passes on plain TCP to the port that it passes it to.
my %stream_to;

my @never = map { quotemeta(s{/$}{}r) =~ s/\\\*/.*/gr =~ s/\\\?|\\\[.+?\\\]/./gr }
	read_file('/usr/local/lib/opsdeck/boundary') =~ /^\h*never\h+(\S+)/mg;

sub real_path {
	my ($name) = @_;
	my $file;
	return -f $name && open($file, '<', $name) ? readlink('/proc/self/fd/' . fileno $file) : $name;
}

# True if the boundary bars this file or container. Its sites and their paths must stay out of git then.
sub is_barred {
	my ($name) = @_;
	my $real = @never ? real_path($name) : $name;
	return 0 unless grep { "$name\n$real" =~ m{^$_(/|$)}m } @never;
	$not_probed{$name} = 'a "never" line of the boundary bars it';
	return 1;
}

# Perl's own glob would look up the account in ~NAME, with the libraries of a container.
sub paths_like {
	my ($pattern) = @_;
	# The usual pattern needs no module, which costs more to load than a configuration does to parse.
	if (my ($directory, $ending) = $pattern =~ m{^([^*?[]*/)\*([\w.-]*)\z}) {
		opendir(my $listing, $directory) or return;
		return map {"$directory$_"} sort grep { /^(?!\.).*\Q$ending\E\z/s } readdir $listing;
	}
	require File::Glob;
	return File::Glob::bsd_glob($pattern, 0);
}

# Such a path may be all that protects a webhook, and a request could trigger that.
sub is_secret_path { $_[0] =~ m{/webhooks?/.|(?=[a-z]*\d)(?=\d*[a-z])[a-z\d]{12}|[\da-f]{8}-[\da-f]{4}-}i }

# A directory like /phpmyadmin is a path like any other.
sub path_or_scripts { $_[0] =~ m{^[^/].*php|\.php} ? $SCRIPTS : $_[0] }

sub read_included {
	my ($pattern, $directory) = @_;
	$pattern = "$directory/$pattern" unless $pattern =~ m{^/};
	$pattern =~ s{/?$}{/*} if -d $pattern;
	my ($parent) = $pattern =~ m{^([^*?[]+)/[^/]*\*};
	$not_probed{$parent} = 'the account of the checks cannot read this directory' if $parent && !opendir(my $listing, $parent) && $! == 13;    # EACCES
	my @texts;
	for my $path ($pattern =~ /[*?[]/ ? paths_like($pattern) : $pattern) {
		next if is_barred($path);
		my $text = $files_left-- > 0 ? read_file($path) : undef;
		$not_probed{$path} = 'the account of the checks cannot read this file' if !defined $text && -f $path;
		push @files_read, $path if defined $text && !grep { $_ eq $path } @files_read;
		push @texts, {path => $path, text => $text};
	}
	return @texts;
}

# The configuration file that a process was started with.
sub config_option {
	my ($pid, $option) = @_;
	return (read_file("/proc/$pid/cmdline") =~ m{[\0 ]$option[\0 =](/[^\0 ]+)})[0] // ();
}

# Both servers' files are parsed into lists of directives: {name, args, block}.
sub directives { my ($block, $name) = @_; grep { $_->{name} =~ /^(?:$name)$/i } @$block }
sub arguments { map { @{$_->{args}} } directives(@_) }

# Split "8080", "*:443" or "192.0.2.1:80" into the port and, if there is one, the address.
sub port_and_address {
	my ($port) = $_[0] =~ /(?:^|:)(\d+)$/;
	return ($port || 80, $_[0] =~ /^([1-9]\d*\.[\d.]+)/);
}

# ---- nginx

sub parse_nginx {
	my ($file, $directory) = @_;
	my ($text, @open_blocks, @words) = ($file->{text}, []);
	while ($text =~ /\G\s*(?:#.*|([;{}])|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|((?:\$\{|\\.|[^\s;{])+))/g) {
		my ($mark, $word) = ($1, $2 // $3 // $4);
		push @words, $word if defined $word;
		next unless $mark;
		my ($name, @args) = splice @words;
		if ($mark eq '}') {
			pop @open_blocks if @open_blocks > 1;
		} elsif ($name eq 'include') {
			next if $args[0] =~ /mime\.types$/;
			push @{$open_blocks[-1]}, map { parse_nginx($_, $directory) } read_included($args[0], $directory);
		} else {
			push @{$open_blocks[-1]}, {name => $name, args => \@args, file => $file, block => my $block = []};
			push @open_blocks, $block if $mark eq '{';
		}
	}
	my %contents = map { join(' ', $_->{file}{path}, $_->{name}, sort(arguments($_->{block}, 'server_name'))) => 1 } @{$open_blocks[0]};
	$file->{has_one_site} = keys %contents == 1;
	return @{$open_blocks[0]};
}

# Return pairs of a path and its upstreams. They are undef for a path that must not be requested.
sub nginx_paths {
	my ($block, $groups, %variables) = @_;
	my @paths;
	for my $location (directives($block, 'location')) {
		my ($inside, $path) = ($location->{block}, "@{$location->{args}}" =~ s/^(=|\^~) ?//r);
		my %value_of = (%variables, nginx_variables($inside));
		my ($target) = map { s/\$\{?(\w+)\}?/$value_of{$1} \/\/ $&/ger } arguments($inside, '(proxy|fastcgi|uwsgi)_pass');
		push @paths, nginx_paths($inside, $groups, %value_of);
		if (directives($inside, 'internal') || (arguments($inside, 'return'))[0] == 444) {
			push @paths, $path => undef;
		} elsif ($target && $path !~ /^@/) {
			my ($scheme, $server, $uri) = $target =~ m{^(\w+://)?(unix:[^:]+|[^/]+):?(.*)};
			my @servers = @{$groups->{$server} || [$server]};
			push @paths, path_or_scripts($path) => [map { /^unix:/ ? $_ : ($scheme || 'cgi://') . $_ . $uri } @servers];
		}
	}
	return @paths;
}

# True if nginx itself serves something in this server or location, other than a redirection, an error or an ACME challenge.
sub serves_itself {
	my ($block) = @_;
	return 0 if (arguments($block, 'return'))[0] =~ /^(?:[345]|http)/;
	my @locations = grep { $_->{args}[-1] !~ /acme-challenge/ } directives($block, 'location');
	return 1 if grep { serves_itself($_->{block}) } @locations;
	return !directives($block, '(proxy|fastcgi|uwsgi)_pass') && !grep { "@{$_->{args}}" =~ m{^(?:\^~ ?)?/$} } @locations;
}

sub nginx_variables { map { ($_->{args}[0] =~ s/^\$//r => $_->{args}[1]) } directives($_[0], 'set') }

sub note_streams {
	for my $server (map { $_->{block} } map { directives($_->{block}, 'server') } directives($_[0], 'stream')) {
		my ($target) = map {/:(\d+)$/} arguments($server, 'proxy_pass') or next;
		$stream_to{(port_and_address($_->{args}[0]))[0]} = $target for directives($server, 'listen');
	}
}

sub nginx_sites {
	my ($file) = (config_option($_[0]{pid}, '-c'), '/etc/nginx/nginx.conf');
	my @top = map { parse_nginx($_, $file =~ s{/[^/]*$}{}r) } read_included($file);
	note_streams(\@top);
	my $http = [map { @{$_->{block}} } directives(\@top, 'http')];
	my %groups = map { $_->{args}[0] => [map { $_->{args}[0] } directives($_->{block}, 'server')] }
		directives($http, 'upstream');
	my @servers = map { $_->{block} } directives($http, 'server');

	# An option such as ssl holds for all servers on the port, even if only one of them has it.
	my %options;
	$options{(port_and_address($_->{args}[0]))[0]} .= " @{$_->{args}} " for map { directives($_, 'listen') } @servers;

	my @sites;
	for (directives($http, 'server')) {
		my ($server, $source) = @$_{'block', 'file'};
		my @listens = map { $_->{args}[0] } directives($server, 'listen');
		my $site = {names => [map { s/^\.//r } arguments($server, 'server_name')], listens => [], source => $source};
		my $refuses = (arguments($server, 'return'))[0] == 444 || grep { $_ eq 'on' } arguments($server, 'ssl_reject_handshake');
		my @paths = nginx_paths($server, \%groups, request_uri => '', nginx_variables($server));
		$site->{paths} = $refuses ? {} : {'/' => [], @paths};
		$source->{routes}{"@$_"} = 1 for grep({ref} @paths), serves_itself($server) ? ['nginx'] : ();
		for (@listens ? grep { !/^unix:/ } @listens : 80) {
			my ($port, $address) = port_and_address($_);
			my $scheme = $options{$port} =~ / ssl / ? 'https' : $options{$port} =~ / http2 / ? 'h2c' : 'http';
			push @{$site->{listens}}, [$options{$port} =~ / proxy_protocol / ? 'proxy' : $scheme, $port, $address];
		}
		push @sites, $site;
	}
	return @sites;
}

# ---- Apache

sub parse_apache {
	my ($file, $root, $modules) = @_;
	my ($text, @open_blocks) = ($file->{text}, []);
	for my $line ($text =~ s/\\\n//gr =~ /^[ \t]*([^\s#].*)/mg) {
		my ($name, @args) = map { s/^"|"$//gr } split ' ', $line =~ s/>\s*$//r;
		if ($name =~ m{^</}) {
			pop @open_blocks if @open_blocks > 1;
		} elsif ($name =~ /^Include/i) {
			push @{$open_blocks[-1]}, map { parse_apache($_, $root, $modules) } read_included($args[0], $root);
		} elsif (lc $name eq 'loadmodule') {
			$modules->{$args[0] =~ s/_module$//r} = 1;
		} elsif (lc $name eq '<ifmodule') {
			my ($negated, $module) = $args[0] =~ /^(!?)(?:mod_)?(\w+?)(?:\.c|_module)$/;
			push @open_blocks, ($modules->{$module} xor $negated) ? $open_blocks[-1] : [];
		} else {
			push @{$open_blocks[-1]}, {name => $name, args => \@args, block => my $block = []};
			push @open_blocks, $block if $name =~ /^</;
		}
	}
	return @{$open_blocks[0]};
}

sub apache_sites {
	my ($file) = (config_option($_[0]{pid}, '-f'), grep { -e } '/etc/apache2/apache2.conf', '/etc/httpd/conf/httpd.conf')
		or return;
	my @top = map { parse_apache($_, $file =~ s{(/conf)?/[^/]*$}{}r, {}) } read_included($file);
	$not_probed{"$_->{name} $_->{args}[0]>"} = 'sites in such a section are not read'
		for grep { directives($_->{block}, '<VirtualHost') } @top;
	return map {
		my $block = $_->{block};
		my $scheme = grep({ lc eq 'on' } arguments($block, 'SSLEngine')) ? 'https' : 'http';
		my @passes = (map({ $_->{args} } directives($block, 'ProxyPass')),
			map { [$_->{args}[0], arguments($_->{block}, 'ProxyPass')] } directives($block, '<Location'));
		+{
			names => [map { s{^\w+://|:\d+$}{}gr } arguments($block, 'ServerName|ServerAlias')],
			listens => [map { [$scheme, port_and_address($_)] } @{$_->{args}}],
			paths => {'/' => [], map { $_->[0] => [$_->[1] =~ s/\|.*//r] } grep { $_->[1] =~ /^(?!ws)\w+:/ } @passes},
		};
	} directives(\@top, '<VirtualHost');
}

# ---- Caddy

# Take one value from a list of JSON tokens. Escapes stay as they are.
sub json_value {
	my ($tokens) = @_;
	my ($token, @values) = shift @$tokens;
	return $token =~ s/^"|"$//gr unless $token eq '{' || $token eq '[';
	push @values, json_value($tokens) while @$tokens && $tokens->[0] !~ /^[]}]/;
	shift @$tokens;
	return $token eq '[' ? \@values : {@values};
}

# Ask the running Caddy for its configuration, or else have it convert its file, which is much slower.
sub caddy_config {
	my ($socket, $sockets) = @_;
	my ($file) = (config_option($socket->{pid}, '--config'), '/etc/caddy/Caddyfile');
	return '{}' if is_barred($file);
	local $SIG{ALRM} = sub { die "Caddy does not answer\n" };
	alarm $CONNECT_SECONDS;
	if (grep { $_->{pid} == $socket->{pid} && $_->{port} == 2019 } @$sockets) {
		return http_get('127.0.0.1', parse_url('http://localhost:2019/config/'), "}\n")->{body};
	}
	return read_file($file) if $file =~ /\.json$/;
	open(my $output, '-|', 'caddy', 'adapt', '--config', $file) or die;
	return join '', <$output>;
}

sub caddy_names { map { @{$_->{host} || []} } @{$_[0]{match}} }
sub caddy_subroutes { map { @{$_->{routes}} } @{$_[0]{handle}} }

sub caddy_paths {
	my ($route, $path) = @_;
	my $match = $route->{match}[0] || {};
	return if grep { !/^(host|path)$/ } keys %$match;
	$path = $match->{path}[0] =~ s/\*$//r if $match->{path};
	return map {
		my $transport = $_->{transport};
		my $scheme = $transport->{protocol} eq 'fastcgi' || $transport->{versions} ? 'cgi' : $transport->{tls} ? 'https' : 'http';
		# A login service gets the request first, with another path.
		my @upstreams = map { $_->{dial} =~ m{^unix/(.*)} ? "unix:$1" : "$scheme://$_->{dial}" } $_->{rewrite} ? () : @{$_->{upstreams}};
		(@upstreams ? (path_or_scripts($path) => \@upstreams) : (),
			map { caddy_paths($_, $path) } grep { !caddy_names($_) } @{$_->{routes}});
	} @{$route->{handle}};
}

sub caddy_sites {
	my $http = json_value([caddy_config(@_) =~ /"(?:\\.|[^"\\])*"|[][{}]|[\w.+-]+/g])->{apps}{http};
	my @sites;
	for my $server (map { $http->{servers}{$_} } sort keys %{$http->{servers}}) {
		for my $top (@{$server->{routes}}) {
			my @names = caddy_names($top);
			my $automatic = $server->{automatic_https};
			my $has_tls = $server->{tls_connection_policies}
				|| (@names && !$automatic->{disable} && !grep { $_ eq $names[0] } @{$automatic->{skip}});
			my @listens = map { [port_and_address($_)] } @{$server->{listen}};
			unshift @$_, $has_tls && $_->[0] != ($http->{http_port} || 80) ? 'https' : 'http' for @listens;
			# The block for a wildcard often has a route for each name.
			my @named = grep { caddy_names($_) } caddy_subroutes($top);
			push @sites, map { +{names => [caddy_names($_)], listens => \@listens, paths => {'/' => [], caddy_paths($_, '/')}} }
				@named, @named && !grep({ !/\*/ } @names) && @names ? () : $top;
		}
	}
	return @sites;
}

# ---- Any server

my %SITE_READERS = (nginx => \&nginx_sites, apache2 => \&apache_sites, httpd => \&apache_sites, caddy => \&caddy_sites,
	traefik => sub { traefik_sites(traefik_settings($_[0]{pid}, {}), $_[2]) });

# Return the sites of the program that has this socket.
sub find_sites {
	my ($socket, $sockets, $containers) = @_;
	return proxy_sites($socket->{of}, $containers) if $socket->{container};
	my $reader = $SITE_READERS{$socket->{program}};
	# Any account can give its process the name of a web server, and a configuration of its choice.
	return if !$reader || read_file("/proc/$socket->{pid}/cgroup") =~ m{/user\.slice/user-};
	my @sites = eval { $reader->(@_) };
	alarm 0;
	$not_probed{$socket->{owner}} = 'its configuration cannot be read' if $@;
	($_->{site_file}) = real_path($_->{source}{path}) =~ m{^((?:/[\w@+-][\w.@+-]*)+)\z}a for grep { $_->{source} } @sites;
	return @sites;
}

# ---- dnsmasq and Unbound

# Read only the beginning of each file, since some are long lists of blocked names.
sub read_beginnings { join "\n", map { read_file($_, 65536) } map { glob } @_ }

# Return a few names for which the configuration of this socket's resolver has an IPv4 address.
sub find_own_names {
	my ($socket) = @_;
	my ($name, $address, @names) = (qr/\w[\w.-]{0,100}/a, qr/[1-9]\d*\.[\d.]+/);
	return if $socket->{container};
	if ($socket->{program} eq 'unbound') {
		my $text = read_beginnings('/etc/unbound/unbound.conf', '/etc/unbound/unbound.conf.d/*.conf');
		@names = $text =~ /^\h*local-data:\h*["']($name)\h[\h\dIN]*A\h+$address/mg;
	} elsif ($socket->{program} eq 'dnsmasq') {
		my $text = read_beginnings('/etc/dnsmasq.conf', '/etc/dnsmasq.d/*');
		my $hosts = read_beginnings($text =~ m{^addn-hosts=(/[\w./-]+)$}mg);
		@names = ($hosts =~ /^$address\h+($name)/mg, $text =~ m{^(?:host-record=|address=/)($name)\S*[,/]$address}mg);
	}
	return splice @names, 0, $OWN_NAMES_MAX;
}
