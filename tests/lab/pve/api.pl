# pvesh, which always answers in JSON.
use strict;
use warnings;

our (%PROGRAM, %API, $NODE);

$PROGRAM{pvesh} = sub {
	my ($method, $path) = @_;
	$path =~ s{^/nodes/localhost\b}{/nodes/$NODE};
	my ($node) = $path =~ m{^/nodes/([^/]+)};
	if ($node && $node ne $NODE && !is_online($node)) {
		die 'proxy handler failed: ssh: connect to host ' . address_of($node) . " port 22: No route to host\n";
	}
	for my $pattern (sort keys %API) {
		my @groups = "$method $path" =~ /^$pattern\z/ or next;
		my $data = $API{$pattern}->(@groups);
		require JSON::PP;
		print JSON::PP->new->canonical->encode($data), "\n" if ref $data;
		return;
	}
	die "No '$method' handler defined for '$path'\n";
};

# Return a hash of these keys and values, in which numbers are numbers for JSON.
sub typed { return {map { /^\d+\z/ ? $_ + 0 : $_ } @_} }

# Return the sections of a file such as storage.cfg.
sub sections {
	return map { /^(\w+): (\S+)/ ? typed(type => "$1", id => "$2", /^\s+(\S+) (.*)/mg) : () } split /\n\n+/, read_file("/etc/pve/$_[0]");
}

$API{'get /cluster/status'} = sub {
	my @nodes = map {
		typed(id => "node/$_", type => 'node', name => $_, nodeid => s/node//r, ip => address_of($_), level => '',
			local => 0 + ($_ eq $NODE), online => 0 + is_online($_))
	} qw(node1 node2);
	return [typed(id => 'cluster', type => 'cluster', name => 'lab', nodes => 2, quorate => 0 + is_quorate(), version => config_version()), @nodes];
};

$API{'get /cluster/options'} = sub {
	warn "parse error in 'datacenter.cfg' - 'keyboard'\n" if read_file('/etc/pve/datacenter.cfg') =~ /^keyboard: \w{3}/m;
	return {};
};

$API{'get /cluster/resources'} = sub {
	my @all = map { +{%{summary($_)}, id => "$_->{type}/$_->{vmid}", node => $_->{node}, template => 0} } all_guests();
	for my $node (qw(node1 node2)) {
		push @all, {id => "node/$node", type => 'node', node => $node, status => is_online($node) ? 'online' : 'offline'};
		push @all, map {
			+{id => "storage/$node/$_->{id}", type => 'storage', node => $node, storage => $_->{id}, plugintype => $_->{type},
				content => $_->{content}, shared => 0, status => 'available', disk => 10 << 30, maxdisk => 100 << 30}
		} sections('storage.cfg');
	}
	return \@all;
};

$API{'get /nodes/(\w+)/(lxc|qemu)'} = sub { [map { summary($_) } grep { $_->{type} eq $_[1] } guests_on($_[0])] };
$API{'get /nodes/(\w+)/(lxc|qemu)/(\d+)/config'} = sub { typed(%{find_guest(@_)->{config}}) };

$API{'get /nodes/\w+/storage'} = sub {
	return [map {
		+{storage => $_->{id}, type => $_->{type}, content => $_->{content}, active => 1, enabled => 1, shared => 0,
			total => 100 << 30, used => 10 << 30, avail => 90 << 30, used_fraction => 0.1}
	} sections('storage.cfg')];
};

$API{'get /nodes/\w+/tasks'} = sub {
	return [map {
		my ($upid, $end, $status) = split ' ', $_, 3;
		my (undef, $node, undef, undef, $start, $type, $id, $user) = split /:/, $upid;
		+{upid => $upid, node => $node, starttime => hex $start, endtime => hex $end, type => $type, id => $id, user => $user, status => $status}
	} reverse split /\n/, read_file('/var/log/pve/tasks/index')];
};

1;
