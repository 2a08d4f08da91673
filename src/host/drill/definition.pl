
# ---- the allow-list: what the copy of a container has of the live one ----
#
# The definition is built anew from what Docker says about the live container. What is not named here is not copied: ports,
# networks, devices, added rights, the restart policy, and every path of the host.

my %DEFAULT_CAPABILITIES = map { ($_ => 1) } qw(AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL NET_BIND_SERVICE SETFCAP SETGID
	SETPCAP SETUID SYS_CHROOT);
# These variables ask nginx-proxy and its companion for a site and a certificate.
my $PROXY_VARIABLE = qr/^(?:VIRTUAL_HOST|VIRTUAL_HOST_MULTIPORTS|LETSENCRYPT_HOST)=/;
# These options confine a container, unless they turn a profile off.
my $CONFINEMENT = qr/^(?:no-new-privileges|(?:seccomp|apparmor|label)[=:](?!unconfined|disable))/;

sub json_number { return \(($_[0] // '') =~ /^(-?\d+)\z/ ? "$1" : '0') }
sub json_bool   { return \($_[0] ? 'true' : 'false') }

sub copy_name { return "$DRILL-" . name_of($_[0]) }

sub capabilities { return map { uc s/^CAP_//ir } @{ $_[0] // [] } }

# Return the container among @all whose network this one uses, or itself. Return nothing if that is another project's.
sub network_owner {
	my ($container, @all) = @_;
	my ($id) = $container->{HostConfig}{NetworkMode} =~ /^container:(.+)/ or return $container;
	return first { $_->{Id} eq $id } @all;
}

# Return a word for why a container would not work without its hold on the host, or undef.
sub why_left_out {
	my $host = $_[0]{HostConfig};
	return 'privileged' if $host->{Privileged};
	return 'devices'    if any { $_->{PathOnHost} !~ m{^/dev/(?:dri|nvidia|kfd)} } @{ $host->{Devices} // [] };
	return 'namespace'  if any { ($_ // '') eq 'host' } @$host{qw(PidMode IpcMode UsernsMode)};
	return undef;
}

# A container inherits the labels of its image, and proxies and updaters obey them. So each is made empty.
# The container's other labels are left out, since even an empty one has a meaning to some proxies.
sub copy_labels {
	return { (map { ($_ => '') } keys %{ $_[0]{image}{Config}{Labels} // {} }),
		$DRILL => 'copy', 'traefik.enable' => 'false', 'com.centurylinklabs.watchtower.enable' => 'false' };
}

# $data maps the source of each live mount to {path, is_empty} on the drill's disk. Docker fills an empty volume from the image.
sub copy_mount {
	my ($mount, $data) = @_;
	my $own    = $data->{ $mount->{Source} };
	my %common = (Target => $mount->{Destination}, ReadOnly => json_bool(!$mount->{RW}));
	die "a mount is not on the drill's disk\n" if !$own || $own->{path} !~ m{^\Q$DISK\E/data/\d+\z};
	return { %common, Type => 'bind', Source => $own->{path} } if $mount->{Type} ne 'volume' || !$own->{is_empty};
	return { %common, Type => 'volume',
		VolumeOptions => { DriverConfig => { Name => 'local', Options => { type => 'none', o => 'bind', device => $own->{path} } } } };
}

# Return the names under which others reach a container.
sub names_of {
	my ($container) = @_;
	return uniq service_of($container), name_of($container),
		map { @{ $_->{Aliases} // [] } } values %{ $container->{NetworkSettings}{Networks} // {} };
}

sub copy_network {
	my ($container, $owner) = @_;
	return ('container:' . copy_name($owner)) if $owner != $container;
	return ('none') if $container->{HostConfig}{NetworkMode} eq 'none';
	return ($DRILL, { EndpointsConfig => { $DRILL => { Aliases => [ names_of($container) ] } } });
}

# The drill decides how long to wait, so the check runs often and its failures do not count.
sub copy_health_check {
	my $check = $_[0]{Config}{Healthcheck} or return undef;
	return { Test => $check->{Test}, Timeout => json_number($check->{Timeout}), Interval => \'2000000000', Retries => \'100000' };
}

sub copy_tmpfs {
	my ($container) = @_;
	return { (map { ($_->{Destination} => '') } grep { $_->{Type} eq 'tmpfs' } @{ $container->{Mounts} // [] }),
		%{ $container->{HostConfig}{Tmpfs} // {} } };
}

# Return the JSON from which Docker creates the copy of a container. $owner is the result of network_owner.
sub copy_definition {
	my ($container, $owner, $data, $memory) = @_;
	my ($config, $host)   = @$container{qw(Config HostConfig)};
	my ($mode, $networks) = copy_network($container, $owner);
	return as_json({
		%$config{ qw(Entrypoint Cmd User WorkingDir), $owner == $container ? qw(Hostname Domainname) : () },
		Image            => $container->{Image},
		Env              => [ map {s/$PROXY_VARIABLE\K.*//sr} @{ $config->{Env} // [] } ],
		Tty              => json_bool($config->{Tty}),
		OpenStdin        => json_bool($config->{OpenStdin}),
		Healthcheck      => copy_health_check($container),
		Labels           => copy_labels($container),
		NetworkingConfig => $networks,
		HostConfig       => {
			NetworkMode => $mode,
			# Otherwise an old Docker passes questions on to the host's resolver.
			Dns            => $owner == $container ? ['127.0.0.1'] : undef,
			Mounts         => [ map { copy_mount($_, $data) } mounts_of($container) ],
			Tmpfs          => copy_tmpfs($container),
			CapAdd         => [ grep { $DEFAULT_CAPABILITIES{$_} } capabilities($host->{CapAdd}) ],
			CapDrop        => [ uniq capabilities($host->{CapDrop}), qw(NET_RAW MKNOD) ],
			SecurityOpt    => [ grep {/$CONFINEMENT/} @{ $host->{SecurityOpt} // [] } ],
			# A runtime such as gVisor confines too, but NVIDIA's adds devices.
			Runtime        => ($host->{Runtime} // '') =~ /nvidia/ ? 'runc' : $host->{Runtime},
			GroupAdd       => $host->{GroupAdd},
			Init           => json_bool($host->{Init}),
			ReadonlyRootfs => json_bool($host->{ReadonlyRootfs}),
			ShmSize        => json_number($host->{ShmSize}),
			Ulimits        => [ map { +{ Name => $_->{Name}, Soft => json_number($_->{Soft}), Hard => json_number($_->{Hard}) } } @{ $host->{Ulimits} // [] } ],
			RestartPolicy  => { Name => 'no' },
			LogConfig      => { Type => 'json-file', Config => { 'max-size' => '1m' } },
			Memory         => json_number($memory),
			MemorySwap     => json_number($memory),
			OomScoreAdj    => \'1000',
			CpuShares      => \'128',
			PidsLimit      => \'4096',
		},
	});
}
