# Finds the services of this host, probes them, and prints a record for each.
#
# The arguments are the params urls and pages. Standard input has the reference, which only turns probes off, and around
# a change a line that asks for the pages. The read key chooses that input, and must not be able to choose a target or a request.

my @input = <STDIN>;
my $reference = parse_reference(@input);
my ($separator) = ((grep { $ARGV[$_] eq 'pages:' } 0 .. $#ARGV), scalar @ARGV);
my $listed_pages = listed_pages(splice @ARGV, $separator);
my ($sockets, $containers) = find_sockets();
my (%services, %urls_of_port, %scheme_of_port);

# These programs ban a client that gets too many refusals, but they ignore 127.0.0.1.
my $bans = grep { -e } '/etc/fail2ban/jail.conf', '/etc/crowdsec';

# Return the upstream's name, whether it is on this host, and its socket if something listens there.
sub find_upstream {
	my ($upstream) = @_;
	if (my ($path) = $upstream =~ m{^unix:(/[\w./@+-]+)$}) {
		my ($socket) = grep { $_->{path} =~ s{^/var/run/}{/run/}r eq $path =~ s{^/var/run/}{/run/}r } @$sockets;
		return ($path, 1) if !-e $path && $! == 2;    # ENOENT
		return ($path, 1, {$socket ? owner_of(@$socket{'pid', 'program'}, $containers) : ()});
	}
	my $url = parse_url($upstream =~ s/\[::1\]/localhost/r) or return;
	return "$url->{name}:$url->{port}" unless is_loopback($url->{name});
	return ("localhost:$url->{port}", 1, grep { $_->{net} eq 'tcp' && !$_->{inside} && $_->{port} == $url->{port} } @$sockets);
}

# Return the same for a container, or for a port of this host that a proxy reaches over the network. Also note the backend.
sub find_remote_upstream {
	my ($service, $proxy, $backend, $upstream) = @_;
	my $url = parse_url($upstream) or return;
	my @tcp = grep { $_->{net} eq 'tcp' } @$sockets;
	$backend ||= container_named($url->{name}, $proxy, $containers);
	if (!$backend) {
		my ($socket) = grep { $_->{scope} && $_->{port} == $url->{port} } @tcp;
		return ("$url->{name}:$url->{port}", $socket && !is_loopback($url->{name}) && is_own_address($url->{name}) ? (1, $socket) : ());
	}
	my $owner = network_owner($backend, $containers);
	my ($socket) = grep { $_->{of} == $owner && $_->{inner_port} == $url->{port} } @tcp;
	$service->{backend} ||= $backend->{name};
	if (names_for($proxy, $owner)) {
		$service->{connected} = 1;
		$socket->{site_name} ||= parse_url($service->{url})->{name} if $socket;
		$socket->{scheme} ||= $url->{scheme} if $socket && $url->{scheme} =~ /^https?$/;
	}
	my $can_look = $owner->{pid} && -r "/proc/$owner->{pid}/net/tcp";
	my $is_closed = $can_look && !$socket && !grep { $_ == $url->{port} } open_ports($owner->{pid});
	return (($url->{name} =~ /^[\d.]+$/ ? $backend->{name} : $url->{name}) . ":$url->{port}", $is_closed, $socket);
}

# The loopback and the files of a container are not those of the host.
sub is_host_upstream {
	my ($proxy, $upstream) = @_;
	return $upstream =~ /^unix:/ ? !$proxy : !has_own_network($proxy) && $upstream =~ m{://(localhost|127\.[\d.]+|\[::1\])([:/]|$)};
}

# Note where a site passes its requests. Probe these programs too, since a login page can hide their errors.
sub add_upstreams {
	my ($service, $proxy, $backend, @upstreams) = @_;
	my ($site, @names, @dead) = parse_url($service->{url});
	for my $upstream (@upstreams) {
		my $is_on_host = is_host_upstream($proxy, $upstream);
		my ($name, $is_local, $socket) = $is_on_host ? find_upstream($upstream) : find_remote_upstream($service, $proxy, $backend, $upstream)
			or next;
		push @names, $name;
		push @dead, $name if $is_local && !$socket;
		next unless $socket;
		$service->{backend} ||= $socket->{container} || $socket->{unit};
		$service->{inner} ||= $socket->{name};
		# A connection to a socket of systemd would start its service.
		next if !$is_on_host || $socket->{configured}++ || $socket->{pid} == 1;
		my ($scheme, $path) = $upstream =~ m{^(https?)://[^/]*(.*)};
		@$socket{'url', 'guess'} = $scheme && "$scheme://$site->{name}:$socket->{port}" . ($path || $site->{path});
	}
	$service->{upstream} = join ',', @names;
	$service->{fault} = "nothing listens on $dead[0]" if @dead && @dead == @upstreams;
}

# Note who runs the PHP scripts of a site, or "-" if nobody does. That is no fault by itself, since the site may have none.
sub add_scripts {
	my ($service, $upstream) = @_;
	my (undef, $is_local, $socket) = find_upstream($upstream);
	$service->{scripts} = $socket ? $socket->{container} || $socket->{unit} : '-' if $is_local;
}

# Add a service for each name and path of a site. A site without a name is named after its socket.
sub add_site {
	my ($site, $socket, $scheme, $address) = @_;
	my @names = map { lc } grep { !/^(_?|localhost)$/ } @{$site->{names}};
	my ($proxy, $paths) = ($socket->{of}, $site->{paths});
	@$socket{'url', 'guess'} = () unless $socket->{configured}++;
	for my $name (@names ? @names : 'localhost') {
		for my $path (grep { $paths->{$_} && $_ ne $SCRIPTS } sort keys %$paths) {
			my $url = $path =~ m{^/} && $scheme =~ /^http/ && parse_url("$scheme://$name:$socket->{port}$path");
			if (!$url) {
				$not_probed{"$name $path"} = $scheme =~ /^http/ ? 'its name or path is a pattern' : 'it does not take plain HTTP';
				next;
			}
			my $service = $socket;
			if (@names || $path ne '/') {
				my $title = @names ? "$scheme://$url->{authority}$path" : "$socket->{name}$path";
				$service = $services{$title} ||= {%$socket{qw(unit container project)}, %{$site->{owner} || {}}, name => $title};
				$service->{scope} ||= $socket->{scope} unless is_loopback($address);
			}
			next if $service->{url};
			@$service{'url', 'address', 'proxy'} = ($url->{site} . $path, $address || $socket->{address}, $socket->{container});
			@$service{'site_file', 'is_alone'} = @$site{'site_file', 'is_alone'};
			add_upstreams($service, $proxy, $site->{backend}, @{$paths->{$path}});
			add_scripts($service, $paths->{$SCRIPTS}[0]) if $paths->{$SCRIPTS} && !$proxy;
		}
	}
}

sub add_sites {
	my %sites;
	for my $socket (grep { $_->{net} eq 'tcp' && !$_->{transient} && !$_->{inside} } @$sockets) {
		for my $site (@{$sites{"$socket->{owner} $socket->{program}"} ||= [find_sites($socket, $sockets, $containers)]}) {
			add_site($site, $socket, @$_[0, 2]) for grep { $_->[1] == $socket->{inner_port} } @{$site->{listens}};
		}
	}
}

# A resolver can lose all of its own records, and still resolve other names. Single records come and go.
sub add_own_names {
	my ($socket) = @_;
	my @names = find_own_names($socket) or return;
	my $title = "$socket->{name}/own-names";
	$services{$title} = {%$socket, name => $title, url => $socket->{url} . join('/', @names)};
}

sub note_unprobed_inside {
	my ($socket) = @_;
	return if !$socket->{url} && ($socket->{is_tried} || !may_speak_http($socket->{of}, $socket->{port}));
	$not_probed{"port $socket->{port} of $socket->{owner}"} = $socket->{url} ? 'this host cannot reach its address'
		: 'its container has devices, so an unknown port gets no request';
}

sub add_sockets {
	for my $socket (grep { $_->{net} ne 'unix' && !$_->{transient} } @$sockets) {
		# The kernel picks random ports from this range.
		next if $socket->{port} >= 32768 && !$socket->{configured} && !$socket->{published};
		choose_protocol($socket) unless $socket->{configured} || $socket->{inside};
		if (has_own_network($socket->{of}) && $socket->{net} eq 'tcp' && !grep { $_ } @$socket{qw(url configured unused)}) {
			choose_trial($socket, $reference->{$socket->{name}}{normal});
		}
		if ($socket->{inside} && !($socket->{url} && $socket->{address})) {
			note_unprobed_inside($socket);
			next;
		}
		if ($socket->{unused}) {
			@$socket{'url', 'result', 'flaws'} = (undef, 'answered', 'unused');
			$socket->{text} = "published from port $socket->{inner_port}";
		}
		$services{$socket->{name}} = $socket;
		add_own_names($socket) if $socket->{url} =~ /^dns/;
	}
}

# The bastion probes those entries of the param urls that are neither on a site of this host nor on localhost.
sub add_declared {
	for my $declared (map { declared_service($_) } @ARGV) {
		my $url = parse_url($declared->{url});
		my $site = $services{"$url->{scheme}://$url->{authority}/"};
		if (!$site && is_loopback($url->{name})) {
			my ($socket) = grep { $_->{net} eq 'tcp' && $_->{port} == $url->{port} && !$_->{transient} && !$_->{inside} } @$sockets;
			$site = {address => $url->{name} =~ s/localhost/127.0.0.1/r, %{$socket || {}}{qw(unit container)}};
		}
		next unless $site;
		$services{$declared->{name}} = {%{$services{$declared->{name}} || {%$site, unlisted => 1}}, %$declared};
	}
}

# These answers do not come from the application.
my %REFUSALS = (
	$NEEDS_TLS => 'it needs https',
	'HTTP 400' => 'it rejects the request',
	'HTTP 405' => 'it takes no GET request',
	'HTTP 501' => 'it takes no GET request',
);

# Report a port that has no probe of its own. If URLs are declared for it, name them instead: the check knows whether they work.
# With $scheme, the check offers a probe of the port on localhost.
sub note_unprobed {
	my ($socket, $reason, $scheme) = @_;
	my $title = "port $socket->{port} of $socket->{owner}";
	my @urls = grep {
		my $port = parse_url($_)->{port};
		# A URL that only the bastion probes may be that of another machine. So it counts only if its port is
		# unusual, and if the socket listens on the network.
		($services{$_} || $port >= 1024 && $socket->{scope}) && $port == $socket->{port};
	} map { declared_service($_)->{name} } @ARGV;
	$not_probed{$title} = $reason unless @urls;
	$urls_of_port{$title} = \@urls if @urls;
	$scheme_of_port{$title} = $scheme if $socket->{address} eq '127.0.0.1';
}

sub may_serve_http {
	my ($socket) = @_;
	return 0 if $socket->{net} ne 'tcp' || $socket->{pid} == 1 || grep { $_ } @$socket{qw(url configured unused is_tried)};
	return !is_other_port($socket->{inner_port}) && !is_forbidden_port($socket->{port});
}

# An unknown program may be a web application, whose errors nobody would notice. The ports of cron's jobs and of logins
# may come and go, so they are not services. But some people start servers with @reboot or in tmux.
sub note_unknown_sockets {
	my @by_hand = grep { $_->{by_hand} && $_->{port} < 32768 && $_->{program} !~ /^ssh/ } @$sockets;
	for my $socket (grep { may_serve_http($_) } values %services, map { +{%$_, owner => $_->{program}} } @by_hand) {
		note_unprobed($socket, 'if it serves HTTP, its errors go unnoticed', 'http');
	}
}

# Return a text that is the same for all ports of a container, unit or program.
sub owner_key {
	my $server = $_[0]{activated} || $_[0];
	return $server->{container} || $server->{unit} || $server->{owner};
}

# Mark the owners that have neither a probe nor a suggestion on any port, so that the review of an update can name them.
# A program in a login session can take any name, so its ports do not count.
sub mark_silent {
	my %is_known = map { owner_key($_) => 1 } grep {
		my $title = "port $_->{port} of $_->{owner}";
		$_->{url} && !$_->{greeting} || $_->{configured} || $not_probed{$title} || $urls_of_port{$title};
	} grep { !$_->{transient} } @_, @$sockets;
	for my $service (grep { !$_->{unused} && !$is_known{owner_key($_)} } @_) {
		my $server = $service->{pid} == 1 ? $service->{activated} : $service;
		$service->{silent} = $server->{owner} if $server && !$server->{transient};
	}
}

sub is_probed_here {
	my ($service) = @_;
	my $known = $reference->{$service->{name}};
	delete $service->{url} if $service->{guess} && $known->{normal} eq 'not-http';
	return 1 unless $service->{url} =~ /^https/;
	# Only the host can withdraw a wrong guess. From the bastion, it would stay an error.
	delete $service->{url} if $service->{guess} && !can_use_tls();
	# A TLS handshake is costly, so leave it to the bastion where that is possible.
	return can_use_tls() && ($bans || $known->{reach} ne 'reachable');
}

add_sites();
add_sockets();
add_declared();
note_unknown_sockets();
my @services = map { $services{$_} } sort { !$reference->{$a} <=> !$reference->{$b} || $a cmp $b } keys %services;
$not_probed{'further services'} = "the limit is $SERVICES_MAX on each host" if splice @services, $SERVICES_MAX;
# fail2ban can ban the host's other addresses. Packets from 127.0.0.1 cannot be forwarded to a container.
$_->{source} = '127.0.0.1' for grep { $bans && $_->{url} =~ /^http/ && !$_->{container} } @services;
choose_greeting($_) for grep { $_->{net} } @services;
allow_redirects_to(@services);
probe_all(grep { is_probed_here($_) } @services);
end_trial($_) for grep { $_->{on_trial} && $_->{result} } @services;
save_trials($containers);
@services = grep { $_->{url} || !$_->{inside} } @services;
mark_silent(@services);

for my $service (@services) {
	my $is_new = $reference->{$service->{name}}{normal} =~ /^(|open|unused)$/;
	if ($service->{guess} && $is_new && $service->{result} eq 'error' && $service->{text} !~ /^HTTP|certificate/) {
		@$service{'url', 'result', 'text', 'flaws'} = (undef, 'answered', 'listens', 'not-http');
	}
	my $reason = $REFUSALS{$service->{text}};
	$reason = 'it gave no HTTP answer and may need https' if $service->{guess} && !$service->{url};
	note_unprobed($service, "$reason, so its errors go unnoticed", $reason =~ /https/ && 'https') if $reason && $service->{port};
	# A greeting does not show that clients can log in. So it has no latency, which would let it verify a change.
	@$service{'url', 'ms', 'greeting'} = (undef, undef, 1) if $service->{greeting};
	$service->{bans} = 1 if $bans;
	print format_record({%$service{qw(name url scope unit container project upstream backend proxy inner connected scripts fault
		site_file is_alone published unlisted silent greeting bans indirect result text flaws ms starts ends issuer)}});
}
print_containers($containers);
print_pages($listed_pages, @services) if grep { $_ eq "# with pages\n" } @input;
print_suggestions($listed_pages);
my @skipped = sort { ($a =~ /^port /) <=> ($b =~ /^port /) || $a cmp $b } keys %not_probed;
print format_record({skipped => substr($_, 0, 100), text => $not_probed{$_}, scheme => $scheme_of_port{$_}}) for splice @skipped, 0, 20;
print format_record({skipped => @skipped . ' more', text => 'only 20 are listed'}) if @skipped;
my @covered = sort keys %urls_of_port;
for my $title (splice @covered, 0, 20) {
	print format_record({covered => substr($title, 0, 100), by => $_}) for @{$urls_of_port{$title}};
}
