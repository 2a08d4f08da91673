# Knows the containers: their networks, the ports that they listen on, and the sites of those that are proxies.
#
# A container chooses its ports and can write its configuration. But only Docker says which address it has, and only
# that address is probed.

my $DATABASES = qr/\b(?:postgres\w*|postmaster|postgis|pgvecto\w+|mysqld?|mariadbd?|mongod?|redis|valkey|memcached)\b/;
# Databases, message queues, file services, remote desktops, telephony, streams, games and Proxmox.
my %OTHER_PORTS = map { $_ => 1 } qw(1080 1433 1521 1883 1935 2049 2181 2222 3128 3260 3310 3389 3493 4369 5038 5403 5432 5671 5672
	5900 6379 6881 7687 8554 8883 9092 9300 11211 22000 25565 25672 26379 27017 51413);

sub is_other_port { $OTHER_PORTS{$_[0]} || is_forbidden_port($_[0]) || $_[0] < 1024 && $_[0] !~ /^(?:8[01]|443)$/ }

sub programs_of { $_[0]{programs} //= join ' ', 'container', programs_below($_[0]{pid}, 3) }
sub has_own_network { $_[0] && $_[0]{mode} ne 'host' }

# An application may have a database beside it in its container, but a database's own image has nothing else.
sub is_database { $_[0]{image} =~ s{.*/|[:@].*}{}gr =~ /^$DATABASES(?:-rs)?$/ }
sub may_speak_http { !is_database($_[0]) && !grep { is_other_port($_) } $_[1], map { $_->{stream} == $_[1] ? $_->{to} : () } @{$_[0]{found}} }

# Jobs, and the containers of orchestrators, come and go.
sub is_lasting {
	my ($container) = @_;
	return $container->{restart} =~ /^(?:always|unless-stopped|on-failure)$/ || $container->{labels}{'com.docker.compose.oneoff'} eq 'False';
}

# Return the container whose network this one uses.
sub network_owner {
	my ($container, $containers) = @_;
	return $container->{mode} =~ /^container:(\w{12})/ && $containers->{$1} || $container;
}

# Return the TCP ports on which others can reach the container.
sub open_ports {
	my ($pid) = @_;
	my %ports;
	for my $table (map { read_file("/proc/$pid/net/$_") } 'tcp', 'tcp6') {
		while ($table =~ /^ *\d+: (\w+):(\w+) \S+ 0A /mg) {
			my ($address, $port) = ($1, hex $2);
			$ports{$port} = 1 if $address !~ /7F$|^0{24}01000000$/;    # loopback addresses do not count
		}
	}
	my @sorted = sort { $a <=> $b } keys %ports;
	return @sorted;
}

# True if this host reaches the address through a bridge of its own. An address of macvlan could be another machine's.
sub is_on_bridge {
	my ($address) = @_;
	CORE::state @routes = map { [split] } split /\n/, read_file('/proc/net/route');
	my $number = unpack 'L', ipv4_bytes($address);
	my ($route) = sort { hex $b->[7] <=> hex $a->[7] } grep { $_->[1] =~ /^\w{8}$/ && ($number & hex $_->[7]) == hex $_->[1] } @routes;
	return $route && -d "/sys/class/net/$route->[0]/bridge" && !grep { $_->[0] eq $route->[0] && hex $_->[2] } @routes;
}

sub is_own_address {
	CORE::state %is_own = map { $_ => 1 } read_file('/proc/net/fib_trie') =~ m{-- ([\d.]+)\n +/32 host LOCAL}g;
	return $is_own{$_[0]} || $_[0] =~ /^host\.(?:docker|containers)\.internal$/;
}

# Return a socket for each port of the container that is not published.
sub inside_sockets {
	my ($container) = @_;
	my $networks = $container->{networks};
	my @addresses = grep {/^\d+(?:\.\d+){3}$/} map { $networks->{$_}[0] } sort keys %$networks;
	return if !@addresses || !$container->{pid} || !is_lasting($container);
	my %is_published = map { $_->[1] eq 'tcp' && $_->[2] ? ($_->[0] => 1) : () } @{$container->{ports}};
	my ($address) = grep { is_on_bridge($_) } @addresses;
	my @ports = grep { !$is_published{$_} && $_ < 32768 } open_ports($container->{pid});
	return map {
		+{name => "$container->{name}:$_/inside", net => 'tcp', inside => 1, address => $address, port => $_, inner_port => $_,
			of => $container, container_as_owner($container)}
	} splice @ports, 0, 16;
}

# Return the names and addresses under which a proxy reaches a container. Without $proxy, it runs on the host.
sub names_for {
	my ($proxy, $container) = @_;
	my $networks = $container->{networks};
	return map { $_->[0] } values %$networks if !has_own_network($proxy);
	return map { (lc $container->{name}, map {lc} @{$networks->{$_}}) } grep { $proxy->{networks}{$_} } keys %$networks;
}

sub container_named {
	my ($name, $proxy, $containers) = @_;
	my ($container) = sort { !$a->{pid} <=> !$b->{pid} || $a->{name} cmp $b->{name} }
		grep { grep { $_ eq lc $name } names_for($proxy, $_) } values %$containers;
	return $container;
}

# True if the boundary bars the container, or a file of its configuration.
sub is_proxy_barred {
	my ($proxy) = @_;
	for my $file (map { $_->{file} // () } @{$proxy->{found}}) {
		for my $mount (keys %{$proxy->{mounts}}) {
			return 1 if $file =~ m{^\Q$mount\E(/.*|)$} && is_barred($proxy->{mounts}{$mount} . $1);
		}
	}
	return is_barred($proxy->{name});
}

# Return where the host has the file of a site, and whether removing it removes just that site. The container chooses the
# name, so it must stay within a mount. Nginx Proxy Manager and the templates of nginx's image write their files again.
sub site_file {
	my ($proxy, $site) = @_;
	my ($file, $mounts) = ($site->{source}, $proxy->{mounts});
	return if $file !~ m{^(?:/[\w@+-][\w.@+-]*)+\z}a || $file =~ m{^/data/nginx/\w+_host/};
	return if $file =~ m{^/etc/nginx/conf\.d/} && grep {m{^/etc/nginx/templates}} keys %$mounts;
	my ($mount) = sort { length $b <=> length $a } grep { index("$file/", "$_/") == 0 } keys %$mounts or return;
	return (site_file => $mounts->{$mount} . substr($file, length $mount), is_alone => $file ne $mount && $site->{is_alone} ? 1 : '');
}

# Return the sites that opsdeck-proxy has found. A name without a dot is an image's name for its own page.
sub proxy_sites {
	my ($proxy, $containers) = @_;
	return if is_proxy_barred($proxy);
	my @found = @{$proxy->{found}};
	if (grep { $_->{unreadable} } @found) {
		$not_probed{$proxy->{name}} = 'its configuration cannot be read';
		return;
	}
	$not_probed{"$_->{skipped} in $proxy->{name}"} = $_->{text} for grep { $_->{skipped} } @found;
	my %settings = map { $_->{key} ? @$_{qw(key value)} : () } @found;
	my @sites = map {
		+{names => [grep {/\./} split ' ', $_->{names}], listens => [map { [(split /:/)[0, 1]] } split ' ', $_->{listens}],
			paths => {$_->{path} => [split ' ', $_->{upstreams}]}, site_file($proxy, $_)}
	} grep { $_->{path} } @found;
	return (grep { @{$_->{names}} } @sites), programs_of($proxy) =~ /\btraefik\b/ ? traefik_sites(\%settings, $containers) : ();
}

# Return the containers that Compose starts before this one. If it names none, it may need the databases of its project.
sub needed_containers {
	my ($container, $containers) = @_;
	my ($project, $needs) = @{$container->{labels}}{qw(com.docker.compose.project com.docker.compose.depends_on)};
	my %is_needed = map { /^([^:]+):(?!service_completed)/ ? ($1 => 1) : () } split /,/, $needs;
	return grep {
		$project && $_ != $container && $_->{labels}{'com.docker.compose.project'} eq $project && is_lasting($_)
			&& (%is_needed ? $is_needed{$_->{labels}{'com.docker.compose.service'}} : is_database($_));
	} values %$containers;
}

sub print_containers {
	my ($containers) = @_;
	for my $container (sort { $a->{name} cmp $b->{name} } grep { $_->{state} } values %$containers) {
		print format_record({container_name => $container->{name}, state => $container->{state}, database => is_database($container) ? 1 : '',
			needs => join ' ', sort map { $_->{name} } needed_containers($container, $containers)});
	}
}
