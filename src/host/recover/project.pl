
# ---- opsdeck-recover ----
#
# It answers the steps that bring a Compose project to this host: what the project needs, where a backup has that, and which
# dumps fit. It also loads those. The installed program begins with files of opsdeck-images and opsdeck-drill, and ends with main.pl.

# Print a line with tabs between the fields. A hostile name must not become two.
sub print_fields {
	my @fields = map { length $_ ? $_ : '-' } @_;
	die "a name has a control character\n" if any {/[[:cntrl:]]/a} @fields;
	print join("\t", @fields), "\n";
	return;
}

# Return the project in the output of `compose config --format json`, with the name and the `mounts` of each service.
sub read_project {
	my ($file) = @_;
	my $project = from_json(read_file($file));
	for my $name (keys %{ $project->{services} // {} }) {
		my $service = $project->{services}{$name};
		$service->{name}   = $name;
		$service->{mounts} = [ map { mount_of($_, $project) } @{ $service->{volumes} // [] } ];
		push @{ $service->{mounts} }, map { +{ source => $_, target => '-' } } grep {defined}
			map { my $type = $_; map { $project->{$type}{ $_->{source} }{file} } @{ $service->{$type} // [] } } qw(secrets configs);
	}
	return $project;
}

sub services_in { my ($project) = @_; return @{ $project->{services} }{ sort keys %{ $project->{services} // {} } } }

sub clean_path {
	my ($path) = @_;
	1 while $path =~ s{/\.?(?=/)|(?<=.)/\.?\z|/[^/]+/\.\.(?=/|\z)}{};
	return $path;
}

# Return {source, target, is_written}. The source is a path or a volume's name, and missing for a volume without one.
# A volume on a file server is no mount here, since its data is neither lost nor restored.
sub mount_of {
	my ($mount, $project) = @_;
	my %about = (target => clean_path($mount->{target}), is_written => !$mount->{read_only});
	return { %about, source => clean_path($mount->{source}) } if $mount->{type} eq 'bind';
	return if $mount->{type} ne 'volume';
	my $volume  = $project->{volumes}{ $mount->{source} // return \%about };
	my %options = %{ $volume->{driver_opts} // {} };
	return { %about, source => clean_path($options{device}) } if ($options{o} // '') =~ /\bbind\b/ && ($options{device} // '') =~ m{^/};
	return %options || ($volume->{driver} // 'local') ne 'local' ? () : { %about, source => $volume->{name} };
}

# Add the volumes that a service gets from its image.
sub add_image_volumes {
	my ($service, $image) = @_;
	for my $target (map { clean_path($_) } sort keys %{ $image->{Config}{Volumes} // {} }) {
		push @{ $service->{mounts} }, { target => $target, is_written => 1 } if !any { $_->{target} eq $target } @{ $service->{mounts} };
	}
	return;
}

sub part_name { my ($service, $mount) = @_; return $mount->{source} // "$service->{name}:$mount->{target}" }

# Return the engine of a database server and the mount that has its files, or nothing. An image for backups is often built from a server's.
sub server_of {
	my ($service) = @_;
	return if ($service->{image} // '') =~ /backup/i;
	my %directories = (postgresql => $service->{environment}{PGDATA} // '/var/lib/postgresql/data', mysql => '/var/lib/mysql');
	for my $engine (sort keys %directories) {
		my ($mount) = sort { length $b->{target} <=> length $a->{target} }
			grep { $_->{is_written} && index("$directories{$engine}/", "$_->{target}/") == 0 && $_->{target} =~ /postgres|pg|mysql|data/ } @{ $service->{mounts} };
		return ($engine, $mount) if $mount;
	}
	return;
}

sub servers_in { my ($project) = @_; return grep { @$_{qw(engine data)} = server_of($_) } services_in($project) }

# Print "image SERVICE NAME", "mount SERVICE PART WRITTEN TARGET", "server SERVICE ENGINE PART USER" for a database server, and
# "network NAME" or "volume NAME" for those that Compose does not make. Each further argument is "SERVICE=IMAGE".
sub describe {
	my ($file, @images) = @_;
	my $project = read_with_images($file, @images);
	for my $service (services_in($project)) {
		print_fields('image', $service->{name}, $service->{image} // "$project->{name}-$service->{name}");
		print_fields('mount', $service->{name}, part_name($service, $_), $_->{is_written} ? 'true' : 'false', $_->{target}) for @{ $service->{mounts} };
	}
	print_fields('server', @$_{qw(name engine)}, part_name($_, $_->{data}), $_->{user}) for servers_in($project);
	for my $type (qw(network volume)) {
		print_fields($type, $_) for sort map { $_->{name} } grep { $_->{external} } values %{ $project->{"${type}s"} // {} };
	}
	return;
}

sub read_with_images {
	my ($file, @images) = @_;
	my $project = read_project($file);
	for (@images) {
		my ($service, $id) = split /=/;
		add_image_volumes($project->{services}{$service}, from_json(must_run(qw(docker image inspect --), $id))->[0]);
	}
	return $project;
}
