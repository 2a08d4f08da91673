
# ---- the saved answers, and the commands ----

my $WAIT_SECONDS = 10;

sub state_prefix { return "$STATE/" . substr("$_[0]{name}{registry}/$_[0]{name}{path}" =~ tr{/}{+}r, -100) . '@' }

sub state_file { return state_prefix($_[0]) . ($_[0]{name}{untagged} ? '' : $_[0]{name}{tag}) . '@' . substr $_[0]{running}{Id}, -12 }

# A registry is asked about an image once a day, and every three hours after a failure. Without curl it was never
# asked, so another try costs it nothing.
sub is_due {
	my $file = state_file($_[0]);
	my $text = read_file($file);
	return 1 if $text =~ /"error":"$NO_CURL"/;
	return abs($now - ((stat $file)[9] // 0)) > ($text =~ /"error":/ ? 3 : 23) * $HOUR;
}

sub write_state {
	my ($path, $text) = @_;
	my $file;
	open($file, '>', "$STATE/.new$$") && print($file $text) && close($file) && rename("$STATE/.new$$", $path) or die "cannot write to $STATE\n";
}

sub ask_registries {
	my (%is_limited, %is_done);
	for my $image (grep { !$is_done{ state_file($_) }++ } @_) {
		my $registry = $image->{name}{registry};
		my $access   = { %{ find_access($image->{name}, $image->{engine}) }, failure => $is_limited{$registry} && $RATE_LIMITED };
		my @texts    = map { read_file($_) } state_file($image), grep { index($_, state_prefix($image)) == 0 } files_in($STATE);
		my $search   = sub { search_registry($access, $image->{running}, @texts) };
		my $text     = ask_registry(600, $search)
			|| do { $access->{failure} = 'it answers too slowly'; ask_registry(20, $search) } || '{"error":"the search fails"}';
		$is_limited{$registry} = index($text, $RATE_LIMITED) >= 0;
		write_state(state_file($image), $text);
	}
	unlink grep { -M > 30 } files_in($STATE);
}

sub answer_about { return $_[0]{unasked} ? undef : (split /$SEPARATOR/, read_file(state_file($_[0])))[0] }

sub updatable_images { return grep { (answer_about($_) // '') =~ /"digest":/ } images_of($_[0]) }

# ---- what the compose step would say about an update ----
#
# That takes seconds, so it is saved. The first line says what it was about, and the others are those of do_foresee.

sub foresight_file { return "$STATE/project" . substr $_[0]{key} =~ tr{/}{+}r, -200 }

sub foresight_key {
	my ($project) = @_;
	return join ' ', @{ $project->{containers} }, map({ $_->{written} } updatable_images($project)),
		map { (stat)[10] // 0 } @{ $project->{files} }, "$project->{directory}/.env";
}

# An obstacle is examined more often, since the operator may have removed it.
sub needs_foresight {
	my ($project) = @_;
	return 0 if !updatable_images($project) || project_obstacle($project);
	my ($key, @lines) = split /\n/, read_file(foresight_file($project));
	my $age = -M foresight_file($project);
	return 1 if ($key // '') ne foresight_key($project) || any { /^file (.+)/ && (-C $1 // -1) < $age } @lines;
	return abs($age) * 24 * 60 > ((any { !/^(?:file|in|variable) |^loads \S+ [1-9]/ } @lines) ? 5 : 360);
}

sub foresee {
	my ($project) = @_;
	my $images = join ',', map { $_->{written} } updatable_images($project);
	my $text   = output_within(300, '/bin/sh', "$LIB/opsdeck-host", 'foresee', 'compose', 'update', $project->{directory}, "from=$images",
		$project->{shares_directory} ? "project=$project->{name}" : ());
	# The images that it has not reached would seem to need no edit.
	$text .= "\nrefused: the host could not examine its project, and tries again\n" if $? && $text !~ /^refused: /m;
	write_state(foresight_file($project), foresight_key($project) . "\n$text");
}

# Return the fields for the check: why the update of an image is held back, where its tag is written or why it cannot be changed,
# and whether the data has no complete copy.
sub foresight_about {
	my ($project, $written) = @_;
	my $text = read_file(foresight_file($project));
	return (unexamined => 1) if $text !~ /\A.* \Q$written\E /;
	utf8::decode($text);
	my %field = map { ($_ => ($text =~ /^$_ \Q$written\E (.*)/m)[0] // undef) } qw(held fixed loads);
	my ($loads, $beyond) = split ' ', $field{loads} // '', 2;
	return (loads => $loads, beyond => $beyond, fixed => $field{fixed}, obstacle => ($text =~ /^refused: (.*)/m)[0] // $field{held},
		in => [ $text =~ /^in \Q$written\E (.*)/mg ], partial => $text =~ /^partial$/m ? 1 : undef);
}

sub lock_state {
	my ($flags, $name) = (@_, 'lock');
	mkdir $STATE, 0700;
	open my $lock, '>', "$STATE/.$name" or die "cannot write to $STATE\n";
	return flock($lock, LOCK_EX | $flags) ? $lock : undef;
}

# A slow server must not hold up a sweep, so wait only briefly. The next report has the other answers.
# True if the function has ended.
sub in_background {
	my ($name, $function) = @_;
	my $lock = lock_state(LOCK_NB, $name) or return;
	pipe my $reader, my $writer or return;
	if ((fork // return) == 0) {
		POSIX::setsid();
		open STDIN,  '<', '/dev/null';
		open STDOUT, '>', '/dev/null';
		open STDERR, '>', '/dev/null';
		# Let go of the gate's pipes.
		POSIX::dup2(0, $_) for grep { $_ != fileno $lock && $_ != fileno $writer } 3 .. 9;
		$function->();
		exit 0;
	}
	close $writer;
	vec(my $readable = '', fileno $reader, 1) = 1;
	select $readable, undef, undef, $WAIT_SECONDS;
}

sub ask_in_background {
	my ($others, @projects) = @_;
	my @images = grep { !$_->{unasked} && is_due($_) } images_of(@projects), @$others;
	return if !@images && !any { needs_foresight($_) } @projects;
	in_background('lock', sub {
		ask_registries(@images);
		foresee($_) for grep { needs_foresight($_) } @projects;
	});
}

# Print one line of JSON for each image of a project.
sub print_project {
	my ($project) = @_;
	for my $image (images_of($project)) {
		my $answer = answer_about($image);
		my %line = (%$project{qw(directory name shares_directory)}, %{ $image->{name} // {} }{qw(repository registry tag pin untagged)},
			image => $image->{written}, unasked => $image->{unasked}, answer => $answer && \$answer);
		($line{digest}) = map {/(?:^|\/)\Q$line{repository}\E@($DIGEST)\z/} $line{repository} ? @{ $image->{running}{RepoDigests} // [] } : ();
		@line{qw(variable variable_in)} = read_file(foresight_file($project)) =~ /^variable \Q$image->{written}\E (\w+) ?(.*)/ma;
		if ($answer && $answer =~ /"digest":/) {
			my $obstacle = project_obstacle($project);
			%line = (%line, $obstacle ? (obstacle => $obstacle) : foresight_about($project, $image->{written}));
		}
		print to_json(\%line), "\n";
	}
}

sub print_other_image {
	my ($image) = @_;
	my $answer = answer_about($image);
	print to_json({ %$image{qw(engine unit unasked silent)}, %{ $image->{name} // {} }{qw(repository registry tag pin)},
		name => $image->{container}, image => $image->{written}, answer => $answer && \$answer }), "\n";
}

sub report {
	my @projects = has_program('docker') ? running_projects('apart') : ();
	my @others   = other_images(@projects);
	ask_in_background(\@others, @projects);
	print_project($_)     for @projects;
	print_other_image($_) for @others;
}

sub refresh {
	my $lock     = lock_state(0);
	my @projects = has_program('docker') ? running_projects('apart') : ();
	ask_registries(grep { !$_->{unasked} } images_of(@projects), other_images(@projects));
	foresee($_) for grep { updatable_images($_) && !project_obstacle($_) } @projects;
	$lock = lock_state(0, 'commits');
	find_commits($_) for checkouts_of(@projects);
}

sub print_digest {
	my $access = find_access(parse_name($_[0]) // exit 1);
	my $digest = ask_registry(20, sub { choose_scheme($access); digest_of($access, $access->{pin} // $access->{tag}) });
	print "$digest\n" if $digest =~ /^$DIGEST\z/;
}

# Print "DIRECTORY IMAGE REPOSITORY TAG DIGEST" for each major version that a registry has offered for a running image.
sub print_majors {
	for my $project (running_projects()) {
		for my $image (updatable_images($project)) {
			print "$project->{directory} $image->{written} $image->{name}{repository} $_\n"
				for map { /"class":"major","digest":"($DIGEST)".*"tag":"($TAG)"/ ? "$2 $1" : () } answer_about($image) =~ /\{[^{}]*\}/g;
		}
	}
}

# The running image, if its ID is given, reveals a database that has an unusual name.
sub need_patch {
	my ($old, $new) = map { parse_name($_) // exit 1 } @_[ 0, 1 ];
	my ($running) = inspect('image', $_[2] || ());
	defined $old->{tag} or exit 1;
	without_rights(20, sub { print is_patch($old->{tag}, $new->{tag} // '', database_numbers($old, $running // {})) }) or exit 1;
}

# Print "WORD CONTAINER DETAIL" for what would be lost if these containers were replaced. The words are those of
# compare_with_files and unsaved_files. With a directory, print only those of written_since.
sub print_losses {
	my ($directory, @names) = @_;
	my $project = read_configuration();
	for my $container (inspect('container', @names)) {
		my $service = $project->{services} && $project->{services}{ compose_label($container, 'service') };
		my $scratch = ($service ? $service->{labels} // {} : $container->{Config}{Labels})->{$SCRATCH_LABEL} // '';
		my @skipped = (copied_targets($service // {}), grep {m{^/}} split /\s*,\s*/, $scratch);
		my ($image) = $directory ? () : inspect('image', $container->{Image});
		my @lines   = $directory ? written_since($directory, $container, @skipped) : unsaved_files($container, $image // {}, @skipped);
		push @lines, compare_with_files($container, $image, $project) if $project->{services} && !$directory;
		print_about($container, @lines);
	}
}

# All but the first five are for the steps.
my %ACTIONS = (
	report     => \&report,
	refresh    => \&refresh,
	drift      => \&report_drift,
	commits    => \&report_commits,
	majors     => \&print_majors,
	changes    => \&print_project_changes,
	digest     => \&print_digest,
	edits      => \&print_tag_edits,
	'tag-values' => \&note_tag_values,
	'is-patch' => \&need_patch,
	losses     => sub { print_losses(0, @_) },
	written    => \&print_losses,
	compare    => \&print_differences,
	dependents => \&print_dependents,
);
my $action = $ACTIONS{ shift // '' }
	or die "usage: opsdeck-images report | refresh | drift | commits | majors | changes OLD NEW SERVICE... | digest IMAGE | edits DIRECTORY ENV-FILES [OLD NEW]... | tag-values NAME=VALUE... | is-patch OLD NEW [ID]"
	. " | losses CONTAINER... | written DIRECTORY CONTAINER... | compare DIRECTORY CONTAINER... | dependents CONTAINER...\n";
$action->(@ARGV);
close STDOUT or exit 1;
