
# ---- how the running projects differ from their files ----
#
# Compose takes seconds to read a project, so the answer is saved. Its first line has the time at which the work began, and the
# second what it was about. The others are those of print_drift in steps/compose_drift.sh.

my $DRIFT_SECONDS = 15;

sub drift_file { my ($project) = @_; return "$STATE/drift" . substr $project->{directory} =~ tr{/}{+}r, -200 }

# Add the services of a project's containers, also of stopped ones, and a text that changes with any of their settings.
sub add_members {
	my ($project, @containers) = @_;
	for my $container (sort { $a->{Id} cmp $b->{Id} } grep { project_of($_) eq $project->{directory} } @containers) {
		$project->{services}{ name_of($container) } = compose_label($container, 'service');
		$project->{settings} .= join ' ', '', $container->{Id}, unpack('%32N*', to_json($container->{HostConfig}) . '   '),
			sort keys %{ $container->{NetworkSettings}{Networks} // {} };
	}
	return $project->{settings};
}

# Return the saved lines, or undef if the containers or the files have changed since.
sub saved_drift {
	my ($project) = @_;
	my ($began, $key, @lines) = split /\n/, read_file(drift_file($project));
	return undef if !$key || $key ne $project->{settings} || $began > time;
	my @paths = ($project->{directory}, @{ $project->{files} }, map {/^file (.+)/} @lines);
	return undef if any { ((stat)[10] // 0) >= $began } @paths;
	# What root may not obey can be mended in any directory above.
	return time - $began < ((any {/^refused:/} @lines) ? $HOUR / 4 : 24 * $HOUR) ? \@lines : undef;
}

sub find_drift {
	my ($project) = @_;
	my $began = time;
	my @lines = split /\n/, output_within($DRIFT_SECONDS * 2, '/bin/sh', "$LIB/opsdeck-host", 'foresee', 'compose', 'up', $project->{directory});
	push @lines, 'refused: Compose has not answered' if $? && !any {/^refused:/} @lines;
	mkdir $STATE, 0700;
	write_state(drift_file($project), join "\n", $began, $project->{settings}, @lines);
	return \@lines;
}

# Print one line of JSON for each project. Those for which the time has not sufficed have no lines, and are examined next time.
sub report_drift {
	my @containers = inspect('container', split ' ', ask_docker(qw(ps -aq -f label=com.docker.compose.oneoff=False)));
	for my $project (grep { add_members($_, @containers) } running_projects()) {
		my $lines = saved_drift($project) // (time - $now < $DRIFT_SECONDS ? find_drift($project) : undef);
		utf8::decode($_) for @{ $lines // [] };
		print to_json({ %$project{qw(directory name services)}, lines => $lines && [ grep { !/^file / } @$lines ] }), "\n";
	}
	return;
}

# Print "differs CONTAINER SETTING" and "orphan CONTAINER -" as print_losses does, without looking at the files in the containers.
sub print_differences {
	my (undef, @names) = @_;
	my $project = read_configuration();
	for my $container (inspect('container', @names)) {
		my ($image) = inspect('image', $container->{Image});
		print_about($container, compare_with_files($container, $image, $project));
	}
	return;
}
