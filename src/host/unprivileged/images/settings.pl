
# ---- how a container differs from what Compose would make of its service ----
#
# Compose's own hash cannot tell: it changes with the version of Compose, and misses what `docker update` and
# `docker network connect` have done. So both sides become maps from the name of a setting to a text.

sub as_scalar { my ($value) = @_; return $value || '' }
sub as_path   { my ($value) = @_; return $value ? plain_path($value) : '' }
sub as_words  { my ($value) = @_; return join "\0", list_of($value) }
sub as_set    { my ($value) = @_; return join "\0", uniq sort { $a cmp $b } list_of($value) }
sub as_map    { my ($value) = @_; return as_set([ map {"$_=$value->{$_}"} keys %{ $value // {} } ]) }
sub as_cpus   { my ($value) = @_; return $value ? sprintf '%.2f', $value > 1e4 ? $value / 1e9 : $value : '' }

sub as_capabilities { my ($value) = @_; return as_set([ map { uc =~ s/^CAP_//r } list_of($value) ]) }
sub as_hosts        { my ($value) = @_; return as_set([ map { tr/=[]/:/dr } list_of($value) ]) }
sub as_namespace    { my ($value) = @_; return ($value // '') =~ s/^(?:service|container):.*/another container/sr }
sub as_tmpfs        { my ($value) = @_; return as_set([ ref $value eq 'HASH' ? keys %$value : map {s/:.*//sr} list_of($value) ]) }

# Docker makes up a name from the container's ID.
sub as_hostname { my ($value) = @_; return ($value // '') =~ s/^[0-9a-f]{12}\z//r }

sub as_ulimits {
	my ($value) = @_;
	return as_set([ map {"$_->{Name}=$_->{Soft}"} @$value ]) if ref $value eq 'ARRAY';
	return as_map({ map { ($_ => ref $value->{$_} ? $value->{$_}{soft} // $value->{$_}{single} : $value->{$_}) } keys %{ $value // {} } });
}

# Docker adds label=disable by itself, and has the text of a seccomp profile in place of its name.
sub as_security {
	my ($value) = @_;
	return as_set([ grep { $_ ne 'label=disable' } map { s/:/=/r =~ s/^seccomp=(?!unconfined).*/seccomp/sr } list_of($value) ]);
}

# Devices of the Container Device Interface have a name instead of a path, and Docker keeps them elsewhere.
sub as_devices {
	my ($value) = @_;
	return as_set([ grep {m{^/}} map { ref ? $_->{source} // $_->{PathOnHost} : s/:.*//sr } list_of($value) ]);
}

# Only the number of requests is compared, since Docker and Compose each fill in defaults.
sub as_count { my ($value) = @_; return scalar(() = list_of($value)) || '' }

sub as_restart {
	my ($value) = @_;
	my $policy = ref $value ? "$value->{Name}:$value->{MaximumRetryCount}" : $value // '';
	return $policy =~ s/:0\z//r =~ s/^no\z//r;
}

# The key in a service, the field of a container, the form in which they are compared, and what it means if one is empty:
#
#   image     the container has the value of its image
#   daemon    the container has a default of the daemon, so only a value in the files is compared
#   limit     a kernel may lack this limit, and Docker then drops it, so only a value of the container is compared
my @SETTINGS = (
	[ user                => 'Config.User',                  \&as_scalar, 'image' ],
	[ working_dir         => 'Config.WorkingDir',            \&as_path,   'image' ],
	[ entrypoint          => 'Config.Entrypoint',            \&as_words,  'image' ],
	[ command             => 'Config.Cmd',                   \&as_words,  'image' ],
	[ stop_signal         => 'Config.StopSignal',            \&as_scalar, 'image' ],
	[ 'healthcheck.test'  => 'Config.Healthcheck.Test',      \&as_words,  'image' ],
	[ hostname            => 'Config.Hostname',              \&as_hostname ],
	[ domainname          => 'Config.Domainname',            \&as_scalar, 'daemon' ],
	[ ipc                 => 'HostConfig.IpcMode',           \&as_namespace, 'daemon' ],
	[ runtime             => 'HostConfig.Runtime',           \&as_scalar, 'daemon' ],
	[ shm_size            => 'HostConfig.ShmSize',           \&as_scalar, 'daemon' ],
	[ 'logging.driver'    => 'HostConfig.LogConfig.Type',    \&as_scalar, 'daemon' ],
	[ ulimits             => 'HostConfig.Ulimits',           \&as_ulimits, 'daemon' ],
	[ mem_limit           => 'HostConfig.Memory',            \&as_scalar, 'limit' ],
	[ mem_reservation     => 'HostConfig.MemoryReservation', \&as_scalar, 'limit' ],
	[ cpus                => 'HostConfig.NanoCpus',          \&as_cpus,   'limit' ],
	[ cpuset              => 'HostConfig.CpusetCpus',        \&as_scalar, 'limit' ],
	[ cpu_shares          => 'HostConfig.CpuShares',         \&as_scalar, 'limit' ],
	[ restart             => 'HostConfig.RestartPolicy',     \&as_restart ],
	[ privileged          => 'HostConfig.Privileged',        \&as_scalar ],
	[ read_only           => 'HostConfig.ReadonlyRootfs',    \&as_scalar ],
	[ init                => 'HostConfig.Init',              \&as_scalar ],
	[ pid                 => 'HostConfig.PidMode',           \&as_namespace ],
	[ uts                 => 'HostConfig.UTSMode',           \&as_scalar ],
	[ userns_mode         => 'HostConfig.UsernsMode',        \&as_scalar ],
	[ cap_add             => 'HostConfig.CapAdd',            \&as_capabilities ],
	[ cap_drop            => 'HostConfig.CapDrop',           \&as_capabilities ],
	[ security_opt        => 'HostConfig.SecurityOpt',       \&as_security ],
	[ devices             => 'HostConfig.Devices',           \&as_devices ],
	[ device_cgroup_rules => 'HostConfig.DeviceCgroupRules', \&as_set ],
	[ gpus                => 'HostConfig.DeviceRequests',    \&as_count ],
	[ volumes_from        => 'HostConfig.VolumesFrom',       \&as_count ],
	[ group_add           => 'HostConfig.GroupAdd',          \&as_set ],
	[ dns                 => 'HostConfig.Dns',               \&as_set ],
	[ dns_search          => 'HostConfig.DnsSearch',         \&as_set ],
	[ extra_hosts         => 'HostConfig.ExtraHosts',        \&as_hosts ],
	[ sysctls             => 'HostConfig.Sysctls',           \&as_map ],
	[ tmpfs               => 'HostConfig.Tmpfs',             \&as_tmpfs ],
);

# Return the service with one spelling for the settings that have two.
sub plain_service {
	my ($service) = @_;
	my %plain  = %$service;
	my $policy = dig($service, 'deploy.restart_policy');
	my %name   = (any => 'always', none => 'no');
	$plain{mem_limit}       = dig($service, 'deploy.resources.limits.memory')       || $plain{mem_limit};
	$plain{mem_reservation} = dig($service, 'deploy.resources.reservations.memory') || $plain{mem_reservation};
	$plain{cpus}            = dig($service, 'deploy.resources.limits.cpus')         || $plain{cpus};
	$plain{gpus} = [ map({ list_of(dig($service, $_)) } qw(gpus deploy.resources.reservations.devices)),
		(grep { (ref ? $_->{source} : $_) !~ m{^/} } list_of($service->{devices}))[0] // () ];
	$plain{restart} = join ':', map { $name{$_} // $_ } $policy->{condition} // '', $policy->{max_attempts} // 0 if $policy;
	$plain{healthcheck} = { test => ['NONE'] } if dig($service, 'healthcheck.disable');
	# Another entrypoint drops the image's command.
	$plain{command} //= [] if as_words($plain{entrypoint});
	$plain{security_opt} = [ grep { !/^systempaths/ } list_of($plain{security_opt}) ];
	return \%plain;
}

sub differing_fields {
	my ($container, $image, $service) = @_;
	my @names;
	for my $setting (@SETTINGS) {
		my ($key, $field, $form, $if_empty) = (@$setting, '');
		# It has the name of the host or of another container.
		next if $key eq 'hostname' && any { ($_ // '') =~ /^(?:host\z|container:)/ } @{ $container->{HostConfig} }{qw(NetworkMode UTSMode)};
		my ($is, $wanted) = map { $form->($_) } dig($container, $field), dig($service, $key);
		next if $if_empty eq 'daemon' && $wanted eq '' || $if_empty eq 'limit' && $is eq '';
		next if $if_empty eq 'image'  && $wanted eq '' && $is eq $form->(dig($image, $field));
		push @names, $key if $is ne $wanted;
	}
	return @names;
}

sub differing_keys {
	my ($is, $wanted) = @_;
	return grep { ($is->{$_} // "\0") ne ($wanted->{$_} // "\0") } uniq sort { $a cmp $b } keys %$is, keys %$wanted;
}

sub variables_of { my ($object) = @_; return map { /^([^=]*)(?:=(.*))?/s } list_of($object->{Config}{Env}) }

sub differing_variables {
	my ($container, $image, $service, $found) = @_;
	my %given = %{ $service->{environment} // {} };
	my %is    = variables_of($container);
	# A variable without a value is either unset or left as the image has it, by the version of Compose.
	my %wanted = (variables_of($image), map { ($_ => $given{$_}) } grep { defined $given{$_} || !defined $is{$_} } keys %given);
	my $holds_tag = sub { my ($name) = @_; !any { !$found->{tag_values}{ "$name=" . ($_->{$name} // '') } } \%is, \%wanted };
	# Compose adds the proxies of Docker's own settings.
	return grep { !$holds_tag->($_) && (!$found->{has_proxies} || exists $given{$_} || !/_proxy\z/i) } differing_keys(\%is, \%wanted);
}

sub differing_labels {
	my ($container, $image, $service) = @_;
	my %wanted = map { %{ $_ // {} } } $image->{Config}{Labels}, $service->{labels};
	return grep { !/^com\.docker\.compose\./ && $_ ne $SCRATCH_LABEL } differing_keys($container->{Config}{Labels}, \%wanted);
}

sub differing_ports {
	my ($container, $service) = @_;
	my $bindings = $container->{HostConfig}{PortBindings} // {};
	my (%is, %wanted);
	for my $port (keys %$bindings) {
		$is{"$_->{HostIp} $_->{HostPort} $port"} = 1 for list_of($bindings->{$port});
	}
	$wanted{ join ' ', $_->{host_ip} // '', $_->{published} // '', "$_->{target}/" . ($_->{protocol} // 'tcp') } = 1
		for list_of($service->{ports});
	return uniq map {s/.* //r} differing_keys(\%is, \%wanted);
}

sub differing_networks {
	my ($container, $service, $project, $provider) = @_;
	my $joined = $container->{NetworkSettings}{Networks} // {};
	my $mode   = $container->{HostConfig}{NetworkMode};
	my %is     = map { ($_ => dig($joined->{$_}, 'IPAMConfig.IPv4Address') // '') } keys %$joined;
	my %wanted = map { ($project->{networks}{$_}{name} => dig($service->{networks}{$_}, 'ipv4_address') // '') }
		keys %{ $service->{networks} // {} };
	$is{ as_namespace($mode) } = '' if $mode =~ /^container:/;
	$wanted{ as_namespace($service->{network_mode}) =~ s/^default\z/bridge/r } = '' if $service->{network_mode};
	return differing_keys(\%is, \%wanted), differing_provider($provider, $service->{network_mode} // '');
}

# Return the names by which others reach the container, and which neither Docker nor Compose would give it again.
sub lost_aliases {
	my ($container, $service) = @_;
	my %is_kept = map { ($_ => 1) } name_of($container), compose_label($container, 'service'), substr($container->{Id}, 0, 12),
		$container->{Config}{Hostname}, map { list_of(dig($_, 'aliases')) } values %{ $service->{networks} // {} };
	return grep { !$is_kept{$_} } uniq map { list_of($_->{Aliases}) } values %{ $container->{NetworkSettings}{Networks} // {} };
}

# A DHCP server or a licence can depend on an address that the files once had. Docker's own are marked as local, and some
# versions of Compose ignore the setting, so only the container's other addresses count.
sub has_other_mac {
	my ($container, $service) = @_;
	my @wanted = map { lc($_->{mac_address} // '') || () } $service, grep {$_} values %{ $service->{networks} // {} };
	my @is     = map { $_->{MacAddress} || () } values %{ $container->{NetworkSettings}{Networks} // {} };
	return any { my $is = $_; !(hex(substr $is, 0, 2) & 2) && !any { $_ eq $is } @wanted } @is;
}

# Return the wanted owner of the network if the container has that of another.
sub differing_provider {
	my ($provider, $wanted) = @_;
	return if !$provider;
	my @names = (name_of($provider), compose_label($provider, 'service'), $provider->{Id});
	return (any { $wanted =~ /:\Q$_\E\z/ } @names) ? () : $wanted =~ s/.*://r;
}

# Return the sources of the mounts that the files ask for, by their targets.
sub wanted_mounts {
	my ($service, $project) = @_;
	my %source;
	for my $mount (grep { $_->{source} } list_of($service->{volumes})) {
		my $source = $mount->{type} eq 'bind' ? plain_path($mount->{source}) : dig($project->{volumes}{ $mount->{source} }, 'name');
		$source{ plain_path($mount->{target}) } = ($mount->{read_only} ? 'ro ' : 'rw ') . ($source // $mount->{source})
			. as_path(dig($mount, 'volume.subpath'));
	}
	for my $type (qw(secrets configs)) {
		for my $mount (list_of($service->{$type})) {
			my $file   = dig($project->{$type}{ $mount->{source} }, 'file') or next;
			my $target = $mount->{target} // $mount->{source};
			$source{ plain_path($type eq 'secrets' && $target !~ m{^/} ? "/run/secrets/$target" : $target) } = 'ro ' . plain_path($file);
		}
	}
	return %source;
}

sub differing_mounts {
	my ($container, $image, $service, $project) = @_;
	my %wanted = wanted_mounts($service, $project);
	# Where the image or the service has a volume without a name, Compose passes on the old container's volume.
	my %is_passed_on = map { (plain_path($_) => 1) } keys %{ $image->{Config}{Volumes} // {} },
		map { $_->{target} } list_of($service->{volumes});
	my %subpath = map { (plain_path($_->{Target}) => as_path(dig($_, 'VolumeOptions.Subpath'))) } list_of($container->{HostConfig}{Mounts});
	my %is;
	for my $mount (grep { $_->{Type} ne 'tmpfs' } list_of($container->{Mounts})) {
		my ($target, $name) = (plain_path($mount->{Destination}), $mount->{Name} // '');
		next if !$wanted{$target} && ($service->{volumes_from} || $name =~ /^[0-9a-f]{64}\z/ || $name && $is_passed_on{$target});
		$is{$target} = ($mount->{RW} ? 'rw ' : 'ro ') . ($name || plain_path($mount->{Source})) . ($subpath{$target} // '');
		# The step finds out whose home ~ was.
		$is{$target} = $wanted{$target}
			if ($wanted{$target} // '') =~ m{^(r. )\Q$ENV{HOME}\E((?:/.*)?)\z}s && $is{$target} =~ /^$1.*\Q$2\E\z/s;
	}
	return differing_keys(\%is, \%wanted);
}

# Return the names of the settings that differ, and never their values. `differences` explains $found.
sub differing_settings {
	my ($container, $image, $service, $project, $found) = @_;
	return (
		map({"variable $_"} differing_variables($container, $image, $service, $found)),
		map({"mount $_"} differing_mounts($container, $image, $service, $project)),
		map({"config $_"} @{ $found->{configs} }),
		map({"port $_"} differing_ports($container, $service)),
		map({"network $_"} differing_networks($container, $service, $project, $found->{provider})),
		map({"alias $_"} lost_aliases($container, $service)),
		has_other_mac($container, $service) ? 'mac_address' : (),
		differing_fields($container, $image, plain_service($service)),
		map({"label $_"} differing_labels($container, $image, $service)),
	);
}
