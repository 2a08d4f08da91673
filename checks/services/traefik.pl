# Finds the sites of Traefik in its settings, and in the labels of containers.

# Other settings can hold secrets.
my $TRAEFIK_KEYS = join '|', 'entrypoints\.[^.]+\.(?:address|asdefault)', 'providers\.docker\.(?:defaultrule|exposedbydefault)',
	'http\.routers\.[^.]+\.(?:rule|entrypoints|service)', 'http\.services\.[^.]+\.loadbalancer\.servers\.url';
my $TRAEFIK_SECTIONS = 'providers\.docker|(?:entrypoints\.[^.]+\.http|http\.routers\.[^.]+)\.(?:tls|redirections)';

sub read_traefik_file {
	my ($path, $environment) = @_;
	my ($text) = map { $_->{text} } read_included($path, '/');
	$text =~ s/\{\{-?\s*env\s+["`](\w+)["`]\s*-?\}\}/$environment->{$1}/g;
	return %{$path =~ /\.toml$/ ? parse_toml($text) : parse_yaml($text)};
}

# Traefik takes these from only one place: a file, or else its options, or else its variables.
sub static_settings {
	my ($pid, $environment) = @_;
	my %options = map { /^--([\w.-]+)(?:[= ](.*))?/s ? (lc $1 => $2 // 'true') : () }
		map { s/\0\z//r =~ tr/\0/ /r } split /\0(?=--)/, read_file("/proc/$pid/cmdline");
	my @places = ('/etc/traefik', $environment->{XDG_CONFIG_HOME} // (), "$environment->{HOME}/.config", '');
	my ($file) = grep { -f } map { s{^/*}{/}r } $options{configfile} // (), map { ("$_/traefik.toml", "$_/traefik.yaml", "$_/traefik.yml") } @places;
	return read_traefik_file($file, $environment) if $file;
	return %options ? %options : map { /^TRAEFIK_(.*)/ ? (lc $1 =~ tr/_/./r => $environment->{$_}) : () } keys %$environment;
}

sub files_below {
	my ($directory, $depth) = @_;
	return map { -d $_ && $depth ? files_below($_, $depth - 1) : $_ } paths_like("$directory/*");
}

# Return what the process and its files say about entry points and routes. Of a section like tls, only its presence counts.
sub traefik_settings {
	my ($pid, $environment) = @_;
	my %all = static_settings($pid, $environment);
	my ($directory, $file) = map { $_ && s{^/*}{/}r } @all{qw(providers.file.directory providers.file.filename)};
	%all = (%all, map { read_traefik_file($_, $environment) } grep {/\.(?:toml|ya?ml)$/} $directory ? files_below($directory, 3) : $file);
	my %settings = map { /^($TRAEFIK_SECTIONS)(?:\.|$)/ && $all{$_} ne 'false' ? ($1 => 'true') : () } keys %all;
	for my $key (grep {/^(?:$TRAEFIK_KEYS)$/} keys %all) {
		$settings{$key} = $all{$key} =~ tr/"/`/r =~ s/(Header|Query)[a-z]*[(].*/$1()/isr;
		$settings{$key} = 'Secret()' if $key =~ /\.rule$/ && grep { is_secret_path($_) } $settings{$key} =~ /Path\w*\((.*?)\)/g;
		$settings{$key} = join ',', map {s{//.*@}{//}r} $all{$key} =~ m{(?:^|,)(\w+://(?:[^/]*@)?[\w.-]+(?::\d+)?)}g if $key =~ /\.url$/;
	}
	return \%settings;
}

# Return the NAME of each key "PREFIX.NAME...".
sub names_below {
	my ($settings, $prefix) = @_;
	my %names = map { /^\Q$prefix\E\.([^.]+)\./ ? ($1 => 1) : () } keys %$settings;
	my @sorted = sort keys %names;
	return @sorted;
}

sub traefik_labels {
	my $labels = $_[0]{labels};
	return {map { /^traefik\.(.*)/i ? (lc $1 => $labels->{$_}) : () } keys %$labels};
}

# Fill in the usual templates of a default rule.
sub default_rule {
	my ($template, $container) = @_;
	my $labels = $container->{labels};
	my $name = join('_', grep { length } @$labels{map {"com.docker.compose.$_"} 'service', 'project'}) || $container->{name};
	return $template =~ s{\{\{-?\s*(.*?)\s*-?\}\}}{
		my $action = $1;
		my $text = $action =~ /\.ContainerName\b/ ? $container->{name} : $action =~ /\.Name\b/ ? $name : '?';
		$text = $labels->{$1} // '?' if $action =~ /index \.Labels `(.*?)`/;
		$action =~ s/\bindex \.Labels `.*?`|\.\w*Name\b|normalize|trimPrefix `\/`|[\s()|]//gr ne '' ? '?'
			: $action =~ /normalize/ ? $text =~ s/[^a-z\d?]+/-/gir : $text;
	}ger;
}

# Return the URL at which Traefik reaches this service of a container.
sub labelled_upstream {
	my ($container, $service) = @_;
	my $labels = traefik_labels($container);
	my $server = 'http.services.' . ($service || (names_below($labels, 'http.services'))[0]) . '.loadbalancer.server';
	my ($port) = ($labels->{"$server.port"} // (), sort { $a <=> $b } map {m{^(\d+)/tcp}} @{$container->{exposed}});
	return $port ? ($labels->{"$server.scheme"} || 'http') . "://$container->{name}:$port" : ();
}

# Return {name, rule, entrypoints, service, tls} for a router in labels or files.
sub router_of {
	my ($settings, $name) = @_;
	my $prefix = "http.routers.$name";
	my @tls = grep { /^\Q$prefix\E\.tls/ && $settings->{$_} ne 'false' } keys %$settings;
	return {name => $name, tls => scalar @tls, map { ($_ => $settings->{"$prefix.$_"}) } qw(rule entrypoints service)};
}

sub labelled_routers {
	my ($settings, $container) = @_;
	my $labels = traefik_labels($container);
	return if ($labels->{enable} // $settings->{'providers.docker.exposedbydefault'}) =~ /^(?:false|0)$/i;
	my @routers = map { router_of($labels, $_) } names_below($labels, 'http.routers');
	# Traefik's own default rule gives no name that a visitor could use. And a database would get the request.
	my $template = $settings->{'providers.docker.defaultrule'};
	my ($port) = map {/(\d+)$/} labelled_upstream($container);
	push @routers, {name => $container->{name}} if !@routers && $port && may_speak_http($container, $port);
	$_->{rule} ||= $template && default_rule($template, $container) for @routers;
	return map { +{%$_, container => $container} } grep { $_->{rule} } @routers;
}

# Return the container behind a router, if labels name it, and the URLs.
sub router_targets {
	my ($router, $settings, @containers) = @_;
	my ($service, $provider) = split /@/, lc $router->{service};
	$provider ||= $router->{container} ? 'docker' : 'file';
	return (undef, split /,/, $settings->{"http.services.$service.loadbalancer.servers.url"}) if $provider eq 'file';
	return if $provider ne 'docker';
	my ($container) = (grep({ $service && grep { $_ eq $service } names_below(traefik_labels($_), 'http.services') }
		$router->{container} // (), @containers), $router->{container});
	return $container ? ($container, labelled_upstream($container, $service)) : ();
}

# Return the entry points that a visitor would use: one with TLS, and one without. If they are not known, assume the usual ports.
sub router_listens {
	my ($router, $settings) = @_;
	my @all = names_below($settings, 'entrypoints')
		or return $router->{tls} || $router->{entrypoints} =~ /secure|https/ ? ['https', 443] : ['http', 80];
	my @default = grep { $settings->{"entrypoints.$_.asdefault"} eq 'true' } @all;
	my @names = lc($router->{entrypoints}) =~ /[^\s,]+/g;
	my %listen;
	for my $name (@names ? @names : @default ? @default : grep { $_ ne 'traefik' } @all) {
		my ($port) = $settings->{"entrypoints.$name.address"} =~ m{:(\d+)(?:/tcp)?$} or next;
		my $scheme = $router->{tls} || $settings->{"entrypoints.$name.http.tls"} ? 'https' : 'http';
		my $rank = $settings->{"entrypoints.$name.http.redirections"} ? 0 : $port == ($scheme eq 'https' ? 443 : 80) ? 2 : 1;
		$listen{$scheme} = [$scheme, $port, undef, $rank] if !$listen{$scheme} || $rank > $listen{$scheme}[3];
	}
	delete $listen{http} if $listen{https} && $listen{http} && !$listen{http}[3];    # it only redirects
	return map { [@$_[0, 1]] } grep { $_ } @listen{qw(http https)};
}

sub traefik_sites {
	my ($settings, $containers) = @_;
	my $reads_labels = $settings->{'providers.docker'} || !names_below($settings, 'entrypoints');
	my @containers = grep { $reads_labels && $_->{state} ne 'exited' && !is_barred($_->{name}) } map { $containers->{$_} } sort keys %$containers;
	my @sites;
	for my $router ((map { labelled_routers($settings, $_) } @containers), map { router_of($settings, $_) } names_below($settings, 'http.routers')) {
		my @names = map { /`([^`]+)`/g } $router->{rule} =~ /\bHost\(([^)]*)\)/g;
		my ($path) = ($router->{rule} =~ /\bPath(?:Prefix)?\(`([^`]+)`/, '/');
		next if is_secret_path($path) || $router->{rule} eq 'Secret()';
		if (!@names || $router->{rule} =~ /!|\b(?!(Host|Path|PathPrefix)\()\w+\(/) {
			$not_probed{"Traefik's router $router->{name}"} = 'only rules with Host and Path are understood';
			next;
		}
		my ($backend, @upstreams) = router_targets($router, $settings, @containers);
		push @sites, {names => \@names, listens => [router_listens($router, $settings)], paths => {$path => \@upstreams}, backend => $backend,
			owner => $router->{container} && {unit => undef, container_as_owner($router->{container})}};
	}
	return @sites;
}
