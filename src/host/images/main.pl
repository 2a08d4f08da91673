
# ---- the saved answers, and the commands ----

my $WAIT_SECONDS = 10;

sub state_prefix { return "$STATE/" . substr("$_[0]{name}{registry}/$_[0]{name}{path}" =~ tr{/}{+}r, -100) . '@' }

sub state_file { return state_prefix($_[0]) . "$_[0]{name}{tag}\@" . substr $_[0]{running}{Id}, -12 }

# A registry is asked about an image once a day, and every three hours after a failure. Without curl it was never
# asked, so another try costs it nothing.
sub is_due {
	my $file = state_file($_[0]);
	my $text = read_file($file);
	return 1 if $text =~ /"error":"$NO_CURL"/;
	return abs($now - ((stat $file)[9] // 0)) > ($text =~ /"error":/ ? 3 : 23) * $HOUR;
}

sub ask_registries {
	my (%is_limited, %is_done);
	for my $image (grep { !$is_done{ state_file($_) }++ } @_) {
		my $registry = $image->{name}{registry};
		my $access   = { %{ find_access($image->{name}) }, is_limited => $is_limited{$registry} };
		my @texts    = map { read_file($_) } state_file($image), grep { index($_, state_prefix($image)) == 0 } files_in($STATE);
		my $text = without_rights(300, sub { search_registry($access, $image->{running}, @texts) }) || '{"error":"it answers too slowly"}';
		$is_limited{$registry} = index($text, $RATE_LIMITED) >= 0;
		my $file;
		open($file, '>', "$STATE/.new") && print($file $text) && close($file) && rename("$STATE/.new", state_file($image))
			or die "cannot write to $STATE\n";
	}
	unlink grep { -M > 30 } files_in($STATE);
}

sub lock_state {
	my ($flags) = @_;
	mkdir $STATE, 0700;
	open my $lock, '>', "$STATE/.lock" or die "cannot write to $STATE\n";
	return flock($lock, LOCK_EX | $flags) ? $lock : undef;
}

# A slow registry must not hold up a sweep, so wait only briefly. The next report has the other answers.
sub ask_in_background {
	my @images = @_ or return;
	my $lock   = lock_state(LOCK_NB) or return;
	pipe my $reader, my $writer or return;
	if ((fork // return) == 0) {
		POSIX::setsid();
		open STDIN,  '<', '/dev/null';
		open STDOUT, '>', '/dev/null';
		open STDERR, '>', '/dev/null';
		# Let go of the gate's pipes.
		POSIX::dup2(0, $_) for grep { $_ != fileno $lock && $_ != fileno $writer } 3 .. 9;
		ask_registries(@images);
		exit 0;
	}
	close $writer;
	vec(my $readable = '', fileno $reader, 1) = 1;
	select $readable, undef, undef, $WAIT_SECONDS;
}

# Print one line of JSON for each image of a project.
sub print_project {
	my ($project) = @_;
	my $obstacle;
	for my $image (images_of($project)) {
		my ($answer) = $image->{unasked} ? () : split /$SEPARATOR/, read_file(state_file($image));
		my %line = (%$project{qw(directory name)}, %{ $image->{name} // {} }{qw(repository registry tag pin)},
			image => $image->{written}, unasked => $image->{unasked}, answer => $answer && \$answer);
		if ($answer && $answer =~ /"digest":/) {
			$obstacle //= project_obstacle($project) // '';
			%line = (%line, $obstacle ? (obstacle => $obstacle) : place_of_tag($project, $image->{written}));
		}
		print to_json(\%line), "\n";
	}
}

sub report {
	my @projects = running_projects();
	ask_in_background(grep { !$_->{unasked} && is_due($_) } images_of(@projects));
	print_project($_) for @projects;
}

sub refresh {
	my $lock = lock_state(0);
	ask_registries(grep { !$_->{unasked} } images_of(running_projects()));
}

sub print_digest {
	my $access = find_access(parse_name($_[0]) // exit 1);
	my $digest = without_rights(20, sub { choose_scheme($access); digest_of($access, $access->{pin} // $access->{tag}) });
	print "$digest\n" if $digest =~ /^$DIGEST\z/;
}

# The running image, if its ID is given, reveals a database that has an unusual name.
sub need_patch {
	my ($old, $new) = map { parse_name($_) // exit 1 } @_[ 0, 1 ];
	my ($running) = inspect('image', $_[2] || ());
	exit 1 unless defined $old->{tag} && is_patch($old->{tag}, $new->{tag} // '', database_numbers($old, $running // {}));
}

# The last three are for the compose step.
my %ACTIONS = (
	report     => \&report,
	refresh    => \&refresh,
	digest     => \&print_digest,
	replace    => sub { local $/; print replace_images(<STDIN> // '', @_) },
	'is-patch' => \&need_patch,
);
my $action = $ACTIONS{ shift // '' }
	or die "usage: opsdeck-images report | refresh | digest IMAGE | replace [OLD NEW]... | is-patch OLD NEW [ID]\n";
$action->(@ARGV);
close STDOUT or exit 1;
