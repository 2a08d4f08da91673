# Finds the listening sockets, their units and containers, and the protocols that they speak.

# "opsdeck-query listeners" has just written this file, with what only root can see.
my $LISTENERS = $ENV{OPSDECK_LISTENERS} || '/run/opsdeck-listeners';
my $LISTENERS_BYTES_MAX = 3 << 20;

# A socket is probed only if both its program and its port are in a row of this table, or if a site
# passes requests to it. The first row that matches counts. In a container, the inner port counts, and
# "container" is among the programs. A guess that turns out wrong gets no more requests after the adoption.
my $WEB_SERVERS = 'nginx|apache2|httpd|caddy|traefik|lighttpd';
my $RUNTIMES = "container|$WEB_SERVERS|python.*|node.*|PM2.*|deno|bun|java|ruby.*|bundle|php[\\d.]*|perl|dotnet|busybox"
	. '|pihole-FTL|AdGuardHome|gitea|forgejo|grafana.*|prometheus|jellyfin|vaultwarden|syncthing|minio|docker-registry';
my @PROTOCOLS = (
	# programs, ports, protocol, whether it is a guess
	['postgres|postmaster', '[1-9]?54\d\d', 'postgresql'],
	['(redis|valkey)-server', '6379', 'redis'],
	['dnsmasq|pihole-FTL|unbound|named|pdns_\w+|knotd|kresd|nsd.*|coredns|AdGuardHome|blocky', '53|53\d\d', 'dns'],
	['pveproxy.*|proxmox-backup-', '8006|8007', 'https'],
	['gunicorn.*|uvicorn|hypercorn|daphne|puma.*', '\d+', 'http', 'guess'],
	[$RUNTIMES, '443|[89]443', 'https', 'guess'],
	[$RUNTIMES, '8[01]|[35]00\d|8\d\d\d|9000|9090', 'http', 'guess'],
);

# Other UDP sockets cannot be told from those of clients.
my %UDP_SERVICES = map { $_ => 1 } 53, 67, 69, 161, 500, 514, 1194, 1812, 3478, 5060;

# Return the text of a regular file, or undef.
sub read_file {
	my ($path, $bytes_max) = @_;
	return undef unless -f $path && open(my $file, '<', $path);
	read($file, my $text, $bytes_max || 1 << 20);
	return $text;
}

sub program_of { read_file("/proc/$_[0]/comm") =~ s/\n\z//r =~ s/[^\w.-]/_/agr }

# A script has its own name, but its command line begins with the interpreter.
sub interpreter_of { read_file("/proc/$_[0]/cmdline", 4096) =~ m{\A(?:[^\0 ]*/)?((?:python|perl|ruby|php|node)[\w.]*)\0} }

# The programs of a process and of its descendants.
sub programs_below {
	my ($pid, $depth) = @_;
	my @children = $depth ? split(' ', read_file("/proc/$pid/task/$pid/children")) : ();
	return (program_of($pid), map { programs_below($_, $depth - 1) } splice(@children, 0, 10));
}

# Parse the lines "container ID KEY VALUE..." into a map from the ID to the container.
sub parse_containers {
	my %containers;
	for (@_) {
		my ($id, $key, $value) = /^container (\w+) (\w+) (.*)/ or next;
		my $container = $containers{$id} ||= {ports => [], labels => {}, exposed => [], networks => {}, mounts => {}, found => []};
		my ($first, @rest) = $value =~ /"([^"]*)"/g;
		if ($key eq 'port') {
			push @{$container->{ports}}, [split m{[ /]}, $value =~ s/invalid IP//r];    # Docker 29 prints that for none
		} elsif ($key eq 'label') {
			$container->{labels}{$1} = $2 if $value =~ /^"(.*?)" "(.*)"$/;
		} elsif ($key eq 'exposed') {
			push @{$container->{exposed}}, $first;
		} elsif ($key eq 'network') {
			$container->{networks}{$first} = \@rest;    # its address, and its aliases
		} elsif ($key eq 'mount') {
			$container->{mounts}{$first} = $rest[0];
		} elsif ($key eq 'found') {
			push @{$container->{found}}, parse_record($value);
		} else {
			$container->{$key} = $value =~ s{^/}{}r;
		}
	}
	return \%containers;
}

sub container_as_owner {
	my ($container) = @_;
	my ($project) = $container->{labels}{'com.docker.compose.project.working_dir'} =~ m{/([\w.-]+)$};
	return (owner => $container->{name}, container => $container->{name}, project => $project);
}

# Say to which container, unit or program a process belongs. What people start by hand is transient.
# So is sshd with its forwarded ports: the check "reachable" watches it.
sub owner_of {
	my ($pid, $program, $containers) = @_;
	my $cgroups = read_file("/proc/$pid/cgroup");
	my ($id) = grep { $containers->{$_} } $cgroups =~ /([0-9a-f]{12})[0-9a-f]{52}/g;
	return (of => $containers->{$id}, container_as_owner($containers->{$id})) if $id;
	my ($unit) = $cgroups =~ m{^\d+:(?:name=systemd)?:.*/([\w@.-]+\.(?:service|scope))(?:/|$)}m;
	my $is_transient = $unit =~ /^(?!init\.).*\.scope$|^(run-.*|crond?|atd|sshd?)\.service$/
		|| $program =~ /^(termproxy|vncterm|spiceterm|task_UPID)/;
	my %how = (transient => $is_transient, by_hand => scalar $unit =~ /^(session-|tmux-spawn-|(crond?|atd|sshd?)\.service$)/);
	return (owner => $program, %how) unless $unit =~ /^(.*)\.service$/;
	return (owner => "$1", unit => $unit, %how);
}

# Parse a line of ss. The process with the lowest ID stands for all that share the socket.
sub parse_socket {
	my ($line, $containers) = @_;
	my ($net, $queued, $backlog, $local) = $line =~ /^(tcp|udp|u_str) +(?:LISTEN|UNCONN) +(\d+) +(\d+) +(\S+)/ or return;
	# A process chooses its name, but those 15 bytes are too few to forge a whole entry and its end.
	my %programs = reverse $line =~ /\("([^"]*)",pid=(\d+),fd=\d+\)(?=,\("|\) *$)/g;
	my ($pid, $next_pid) = sort { $a <=> $b } keys %programs;
	my $program = $pid ? $programs{$pid} =~ s/[^\w.-]/_/agr : 'kernel';
	return {net => 'unix', path => $local, pid => $pid, program => $program} if $net eq 'u_str';
	my ($address, $port) = $local =~ /^\[?([\da-f.:*]+)\]?(?:%\S+)?:(\d+)$/ or return;
	# These signs of a hang need no traffic.
	my $fault = read_file("/proc/$pid/status") =~ /^State:\tT/m ? 'its process is suspended'
		: $net eq 'tcp' && $queued > $backlog ? 'it accepts no more connections' : undef;
	# systemd keeps the socket of a service that it has started on demand.
	my $activated = $pid == 1 && $next_pid && {owner_of($next_pid, $programs{$next_pid} =~ s/[^\w.-]/_/agr, $containers)};
	return {net => $net, bound => $address, port => $port, inner_port => $port, pid => $pid, fault => $fault, activated => $activated,
		program => $program, owner_of($pid, $program, $containers)};
}

sub published_sockets {
	my ($container) = @_;
	my @ports = grep { $_->[2] =~ /^[1-9]\d*$/ && $container->{state} ne 'exited' } @{$container->{ports}} or return;
	# Docker accepts connections on a published port even if nothing listens behind it, so look inside.
	my %is_open = map { $_ => 1 } open_ports($container->{pid});
	my $can_look = -r "/proc/$container->{pid}/net/tcp";
	return map {
		my ($inner_port, $net, $port, $address) = @$_;
		+{net => $net, bound => $address || '*', port => $port, inner_port => $inner_port, program => programs_of($container),
			published => 1, unused => $net eq 'tcp' && $can_look && !$is_open{$inner_port},
			of => $container, container_as_owner($container)};
	} splice(@ports, 0, 64);
}

# Return the sockets and the containers. A port that a program has on several addresses counts once.
sub find_sockets {
	my @lines = split /\n/, read_file($LISTENERS, $LISTENERS_BYTES_MAX) // die "cannot read $LISTENERS: $!\n";
	print format_record({incomplete => 1}) if $lines[-1] eq 'incomplete' || (-s $LISTENERS) > $LISTENERS_BYTES_MAX;
	my $containers = parse_containers(@lines);
	my @all = grep { $_->{program} !~ /^(docker-proxy|dockerd|conmon|systemd-(resolve|network))$/ }
		(map({ parse_socket($_, $containers) } @lines), map { published_sockets($_) } values %$containers);
	my %sockets;
	for my $socket (sort { ($a->{bound} =~ /:/) <=> ($b->{bound} =~ /:/) || $a->{bound} cmp $b->{bound} } @all) {
		$socket->{name} = $socket->{path} || "$socket->{owner}:$socket->{port}";
		$socket->{address} = $socket->{bound} =~ s/^(\*|0\.0\.0\.0)$/127.0.0.1/r =~ s/^::$/::1/r;
		my $first = $sockets{"$socket->{net} $socket->{name}"} ||= $socket;
		$first->{address} = '127.0.0.1' if $socket->{bound} eq '127.0.0.1';    # access rules usually allow it
		$first->{scope} = 'network' unless is_loopback($socket->{bound});
	}
	my @keys = grep { !/^udp (.*)/ || ($UDP_SERVICES{$sockets{$_}{port}} && !$sockets{"tcp $1"}) } sort keys %sockets;
	return ([@sockets{@keys}, map { inside_sockets($containers->{$_}) } sort keys %$containers], $containers);
}

sub choose_protocol {
	my ($socket) = @_;
	my @names = (split(' ', $socket->{program}), $socket->{pid} ? interpreter_of($socket->{pid}) : ());
	for (@PROTOCOLS) {
		my ($programs, $ports, $protocol, $guess) = @$_;
		next unless $socket->{inner_port} =~ /^($ports)$/ && ($socket->{net} eq 'tcp' || $protocol eq 'dns');
		next unless grep { /^($programs)$/ } @names;
		@$socket{'url', 'guess'} = ("$protocol://localhost:$socket->{port}/", $guess);
		return;
	}
}
