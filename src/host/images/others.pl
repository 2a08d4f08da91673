
# ---- the running containers that are in no project of Docker Compose ----
#
# They come from `docker run` or from Podman. No step updates them, but the operator must learn of their updates.

sub has_program {
	my ($name) = @_;
	return any { -x "$_/$name" } split /:/, $ENV{PATH};
}

# Like inspect, for either engine.
sub inspect_with {
	my ($engine, $type, @names) = @_;
	return @names ? @{ from_json(output_of($engine, $type, 'inspect', '--', @names)) } : ();
}

# Return {engine, container, running} for each running container of an engine, or die.
sub running_containers {
	my ($engine) = @_;
	my @ids = split ' ', output_of($engine, qw(ps -q));
	die "$engine does not answer\n" if $?;
	my @containers = grep { !$_->{IsInfra} && $_->{Name} !~ m{^/opsdeck-drill-} } inspect_with($engine, 'container', @ids);
	my %image_of   = map { ($_->{Id} => $_) } inspect_with($engine, 'image', uniq map { $_->{Image} } @containers);
	return map { +{ engine => $engine, container => $_, running => $image_of{ $_->{Image} } // { Id => '', RepoTags => [], RepoDigests => [] } } }
		sort { $a->{Name} cmp $b->{Name} } @containers;
}

# Podman gives a digest to the images that it builds, and so does Docker with containerd's store.
sub why_unasked_other {
	my ($engine, $written, $name, $running) = @_;
	my $identity = $running->{Identity} // {};
	my $is_built = $engine eq 'podman' ? $written =~ m{^localhost/} : $identity->{Build} && !$identity->{Pull};
	return 'it did not come from a registry' if $is_built || !$running->{Id};
	return $engine eq 'podman' && $name && $name->{tag} && $written =~ m{/} ? undef : why_unasked($written, $name, $running);
}

sub describe_other {
	my ($engine, $container, $running) = @{ $_[0] }{qw(engine container running)};
	my $written = $container->{Config}{Image};
	my $name    = parse_name($written);
	return { engine => $engine, container => $container->{Name} =~ s{^/}{}r, unit => $container->{Config}{Labels}{PODMAN_SYSTEMD_UNIT},
		directory => compose_label($container, 'project.working_dir'), files => [ split /,/, compose_label($container, 'project.config_files') ],
		written => $written, name => $name, running => $running, unasked => why_unasked_other($engine, $written, $name, $running) };
}

# Return the images of the running containers that are in none of these projects, in the form of images_of. Each also has
# its engine, container and unit. An engine that fails gets an entry without an image, so that the other is still reported.
sub other_images {
	my @projects = @_;
	my %is_known = map { ($_ => 1) } map { @{ $_->{containers} } } @projects;
	my (@images, @failed);
	# The package podman-docker shows Podman's containers under Docker's name too.
	for my $engine (grep { has_program($_) } qw(podman docker)) {
		eval { push @images, map { describe_other($_) } grep { !$is_known{ $_->{container}{Id} }++ } running_containers($engine); 1 }
			or push @failed, { engine => $engine, container => $engine, written => 'containers', unasked => 1, silent => 1 };
	}
	# As in running_projects, one barred container hides its whole project.
	my $owner_of  = sub { $_[0]{directory} || "$_[0]{engine} $_[0]{container}" };
	my %is_hidden = map { ($owner_of->($_) => 1) } grep { is_barred(grep {$_} @$_{qw(container unit directory)}, @{ $_->{files} }) } @images;
	return (grep { !$is_hidden{ $owner_of->($_) } } @images), @failed;
}
