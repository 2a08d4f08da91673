
# ---- the running projects, and whether their files can be edited ----

sub ask_docker {
	my $text = output_of('docker', @_);
	die "Docker does not answer\n" if $?;
	return $text;
}

# Docker fails if one of the objects has just been removed, but still describes the others.
sub inspect {
	my ($type, @names) = @_;
	return unless @names;
	my $objects = eval { from_json(output_of('docker', $type, 'inspect', '--', @names)) } or die "Docker does not answer\n";
	return @$objects;
}

sub name_of { return substr $_[0]{Name}, 1 }

sub compose_label { return $_[0]{Config}{Labels}{"com.docker.compose.$_[1]"} // '' }

# Tell whether a `never` line of the boundary names one of these paths or containers.
sub is_barred {
	my @patterns = map { quotemeta(s{/\z}{}r) =~ s/\\\*/.*/gr } read_file("$LIB/boundary") =~ /^[ \t]*never[ \t]+(\S+)/mg;
	return any { my $name = $_; any { $name =~ m{^$_(?:/|\z)}s } @patterns } @_;
}

# Return why no registry is asked about an image, or undef.
sub why_unasked {
	my ($written, $name, $running) = @_;
	return 'it is named by a digest alone' if !$name || !defined $name->{tag} || $written =~ /^(?:sha256:)?[0-9a-f]{64}\z/;
	my $was_pulled = sub {
		any { $_ && "@$_{qw(registry path)}" eq "@$name{qw(registry path)}" } map { parse_name($_) } map { @{ $_->{RepoDigests} } } @_;
	};
	# With containerd's image store, an image loses its digest when its tag moves on.
	return $was_pulled->($running) || !@{ $running->{RepoTags} } && $was_pulled->(inspect('image', $written))
		? undef : 'it did not come from a registry';
}

sub has_stopped { my ($container) = @_; return ($container->{State}{Status} // '') =~ /^(?:created|exited|dead|removing)\z/ }

# Return those that run, and the jobs that these wait for, which the step updates too.
sub containers_in_use {
	my @containers = @_;
	my %is_awaited;
	for my $container (grep { !has_stopped($_) } @containers) {
		$is_awaited{ compose_label($container, 'project') }{$_} = 1 for compose_label($container, 'depends_on') =~ /([^,:]+):service_completed_successfully/g;
	}
	return grep { !has_stopped($_) || $is_awaited{ compose_label($_, 'project') }{ compose_label($_, 'service') } } @containers;
}

# Return a list of {directory, name, files, containers, images}, where the images are a map by their names in the compose files.
# The projects of one directory count as one. With $apart they do not, and have `shares_directory`.
sub running_projects {
	my ($apart) = @_;
	my @all = inspect('container', split ' ', ask_docker(qw(ps -aq -f label=com.docker.compose.oneoff=False)));
	my %names_in;
	$names_in{ compose_label($_, 'project.working_dir') }{ compose_label($_, 'project') } = 1 for @all;
	my @containers = containers_in_use(@all);
	my %image_of   = map { ($_->{Id} => $_) } inspect('image', uniq map { $_->{Image} } @containers);
	my %projects;
	for my $container (sort { $a->{Created} cmp $b->{Created} } @containers) {
		my ($directory, $running) = (compose_label($container, 'project.working_dir'), $image_of{ $container->{Image} });
		# A container inherits the labels of its image, which must not choose the files that root reads.
		next if !$directory || !$running || any { compose_label($running, "project.$_") } qw(working_dir config_files);
		my $shares  = $apart && keys %{ $names_in{$directory} } > 1 || undef;
		my $key     = join ' ', $directory, $shares ? compose_label($container, 'project') : ();
		my $project = $projects{$key} //= { key => $key, directory => $directory, name => compose_label($container, 'project'), files => [], shares_directory => $shares };
		$project->{files} = [ uniq @{ $project->{files} }, split /,/, compose_label($container, 'project.config_files') ];
		push @{ $project->{containers} }, $container->{Id};
		$project->{is_barred} ||= is_barred($directory, name_of($container), @{ $project->{files} });
		my $written = $container->{Config}{Image};
		my $name    = parse_name($written);
		@$name{qw(tag untagged)} = ('latest', 1) if $name && !defined $name->{tag};
		$project->{images}{$written} //= { written => $written, name => $name, running => $running,
			unasked => compose_label($running, 'project') eq $project->{name} ? 'the project builds it' : why_unasked($written, $name, $running) };
	}
	return grep { !$_->{is_barred} } @projects{ sort keys %projects };
}

sub images_of { return map { @{ $_->{images} }{ sort keys %{ $_->{images} } } } @_ }

# Return why root must not rely on one of these paths, or undef.
sub distrust {
	my $reason = output_of('/bin/sh', "$LIB/opsdeck-host", 'obeys', @_) =~ s/\n//r;
	return $? ? $reason || 'the host has no runner' : undef;
}

# Return why no step can update the project, or ''. Root reads its files only in that case.
sub project_obstacle { my ($project) = @_; return $project->{obstacle} //= find_obstacle($project) // '' }

sub find_obstacle {
	my ($project) = @_;
	my @paths = ($project->{directory}, @{ $project->{files} });
	return 'its path has unusual characters' if any { !m{^/[!-\[\]-~]+\z} } @paths;
	my $file = $paths[1] // $paths[0];
	return distrust(@paths)
		// (-f $file ? undef : "its compose file $file is gone: if it has moved, move it back. Or add `name: $project->{name}` to it, "
			. 'which keeps its volumes, and run `docker compose up -d --force-recreate` there');
}
