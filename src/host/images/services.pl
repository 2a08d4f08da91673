
# ---- what root looks up to compare a container with its service ----

our $SCRATCH_LABEL = 'opsdeck.scratch';

sub dig {
	my ($value, $path) = @_;
	$value = ref $value eq 'HASH' ? $value->{$_} : undef for split /\./, $path;
	return $value;
}

sub list_of { my ($value) = @_; return ref $value ? @$value : defined $value ? $value : () }

sub plain_path {
	my ($path) = @_;
	my @parts;
	for my $part (grep { $_ ne '' && $_ ne '.' } split m{/}, $path) {
		$part eq '..' ? pop @parts : push @parts, $part;
	}
	return '/' . join '/', @parts;
}

# Return where Compose may copy a config or a secret into the container. Other secrets are in /run.
sub copied_targets {
	my ($service) = @_;
	return map({ plain_path($_->{target} // $_->{source}) } list_of($service->{configs})),
		grep {m{^/}} map { $_->{target} // '' } list_of($service->{secrets});
}

# Compose copies a config that has its content in the compose file into the container.
sub differing_configs {
	my ($container, $service, $project) = @_;
	my %wanted = map { (plain_path($_->{target} // $_->{source}) => dig($project->{configs}{ $_->{source} }, 'content')) }
		list_of($service->{configs});
	my @paths = grep { defined $wanted{$_} } sort keys %wanted or return;
	return in_container($container, sub {
		my ($can_look) = @_;
		print "$_\n" for grep { $can_look && head_of($_, $BYTES_MAX) ne $wanted{$_} } @paths;
	});
}

# Return the container whose network this one has, if the files also ask for that of another.
sub network_provider {
	my ($container, $service) = @_;
	return undef if ($service->{network_mode} // '') !~ /:/;
	my ($name) = $container->{HostConfig}{NetworkMode} =~ /^container:(.+)/ or return undef;
	return (inspect('container', $name))[0];
}

# Return the names of the settings that differ. The child that compares them cannot ask Docker or read root's files.
sub differences {
	my ($container, $image, $service, $project) = @_;
	my %found = (
		has_proxies => scalar(read_file($LOGINS) =~ /"proxies"/),
		tag_values  => { map { ($_ => 1) } split /\n/, read_file(tag_values_file()) },
		configs     => [ differing_configs($container, $service, $project) ],
		provider    => scalar network_provider($container, $service),
	);
	my $names = without_rights(60, sub { print tr/\n/?/r, "\n" for differing_settings($container, $image, $service, $project, \%found) })
		// die 'cannot compare the settings of ', name_of($container), "\n";
	return split /\n/, $names;
}

# Standard input has the output of `compose config --format json`, in which each $ is doubled, or nothing.
sub read_configuration { return from_json(read_all(\*STDIN) =~ s/\$\$/\$/gr =~ s/^\s*\z/{}/r) }

# Return "differs SETTING" for each difference, or "orphan -" if the files lack the container's service.
sub compare_with_files {
	my ($container, $image, $project) = @_;
	my $service = $project->{services}{ compose_label($container, 'service') };
	return $service ? map {"differs $_"} differences($container, $image // {}, $service, $project) : 'orphan -';
}

# Print lines "WORD DETAIL" as "WORD CONTAINER DETAIL".
sub print_about {
	my ($container, @lines) = @_;
	print s/ / ${\ name_of($container)} /r =~ tr/\0-\x1f\x7f/?/r, "\n" for @lines;
	return;
}
