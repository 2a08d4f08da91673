
# ---- starting the containers of the copy, and looking at them ----

my $START_SECONDS = 300;
my $PAGE_SECONDS  = 120;
my $STAY_SECONDS  = 10;
my $STARTS_MAX    = 4;

sub is_running { return $_[0]{State}{Status} eq 'running' }
sub is_healthy { return ($_[0]{State}{Health}{Status} // '') eq 'healthy' }

# Return the containers among @all that Compose starts before this one, each as [CONTAINER, CONDITION].
sub dependencies {
	my ($container, @all) = @_;
	my %conditions = compose_label($container, 'depends_on') =~ /([^:,]+):(\w+)[^,]*/g;
	return map { [ $_, $conditions{ service_of($_) } // '' ] }
		grep { $_ != $container && ($conditions{ service_of($_) } || $_ == network_owner($container, @all)) } @all;
}

# Return the project's running containers, and the jobs that they wait for.
sub members_of {
	my ($project) = @_;
	my @all = sort { $a->{Name} cmp $b->{Name} } inspect('container', split ' ',
		ask_docker(qw(ps -aq -f label=com.docker.compose.oneoff=False -f), "label=com.docker.compose.project.working_dir=$project->{directory}"));
	my %image_of = map { ($_->{Id} => $_) } inspect('image', uniq map { $_->{Image} } @all);
	$_->{image} = $image_of{ $_->{Image} } // {} for @all;
	# A container inherits the labels of its image, which must not make it a member.
	@all = grep { !compose_label($_->{image}, 'project.working_dir') } @all;
	my %is_awaited = map { /^([^:]+):service_completed/ ? ($1 => 1) : () } map { split /,/, compose_label($_, 'depends_on') } @all;
	return grep { is_running($_) || $is_awaited{ service_of($_) } } @all;
}

sub memory_in_use {
	my ($container) = @_;
	return 0 unless is_running($container);
	my $stats = call_docker('GET', "/containers/$container->{Id}/stats?stream=false&one-shot=true")->{memory_stats}{stats};
	return $stats->{anon} // $stats->{total_rss} // 0;
}

# Share half of the available memory among the containers, or give up if that is less than they need.
sub share_memory {
	my @containers = @_;
	my ($available) = map { $_ * 1024 / 2 } read_file('/proc/meminfo') =~ /^MemAvailable: *(\d+)/m;
	$_->{memory} = memory_in_use($_) + 256 * $MB for @containers;
	my $needed = sum0 map { $_->{memory} } @containers;
	give_up('memory', needed => $needed, allowed => int $available) if $needed > $available;
	$_->{memory} = int $_->{memory} * $available / $needed for @containers;
}

# Call a function of unprivileged/drill.pl in the network of a running container, and return what it prints.
sub look_inside {
	my ($container, @arguments) = @_;
	return '' unless $container->{State}{Pid};
	return run(qw(nsenter -n -t), $container->{State}{Pid}, $0, 'look', @arguments) =~ tr/\n -~//cdr;
}

sub address_of {
	return (grep {$_} map { $_->{IPAddress} } values %{ $_[0]{NetworkSettings}{Networks} // {} })[0] // '127.0.0.1';
}

# Return the ports that a live container listens on. In a network that it shares, only those count that its image names.
sub live_ports {
	my ($container) = @_;
	my @ports = look_inside($container, 'ports') =~ /\d+/g;
	return grep { $container->{HostConfig}{NetworkMode} !~ /^(?:host\z|container:)/ || $container->{Config}{ExposedPorts}{"$_/tcp"} } @ports;
}

# The titles and paths of pages stay on the host, so each gets a number, which the log explains. A title keeps a word that
# tells of an error; has_error_title in src/judge/compare/pages.c looks for the same.
my $ERROR_WORD = qr/(?:(?<![a-zA-Z])|(?=[A-Z]))((?i)error|fatal|exception|not found|unavailable|maintenance|installation|upgrade required)(?![a-zA-Z])/;
my %number_of;

sub disguise {
	my ($key, $text) = @_;
	if (!$number_of{$text}) {
		my $number = 1 + keys %number_of;
		$number_of{$text} = "#$number";
		detail("#$number is the $key $text");
	}
	return join ' ', $number_of{$text}, $key eq 'title' ? $text =~ $ERROR_WORD : ();
}

sub pages_of {
	my ($live, $container) = @_;
	my ($name) = map {/(?:Host\(`|^VIRTUAL_HOST=)([\w.-]+)/} sort(values %{ $live->{Config}{Labels} }), @{ $live->{Config}{Env} // [] };
	my $pages = look_inside($container, 'pages', service_of($live), $live->{Config}{Image}, address_of($container), $name // 'localhost', @{ $live->{ports} });
	return $pages =~ s/"(title|part|query)":"\K([^"]*)/disguise($1, $2)/ger;
}

sub copy_of { return call_docker('GET', '/containers/' . copy_name($_[0]) . '/json') }

# Return a word for what the copy of a container still lacks of the live one, or ''.
sub shortfall {
	my ($live) = @_;
	my $copy = copy_of($live);
	$live->{exit_code} = $copy->{State}{ExitCode};
	return is_running($copy) ? 'unfinished' : $live->{exit_code} || $copy->{State}{Status} ne 'exited' ? 'ended' : '' if !is_running($live);
	return 'ended' if !is_running($copy);
	my %is_open = map { ($_ => 1) } look_inside($copy, 'ports') =~ /\d+/g;
	return 'deaf' if any { !$is_open{$_} } @{ $live->{ports} };
	# PostgreSQL opens its port before it has replayed its log.
	return 'closed' if $live->{engine} && !lets_in($live->{engine}, copy_name($live));
	return is_healthy($copy) ? '' : 'unhealthy' if is_healthy($live);
	# Without a port or a health check, only time shows that it does not end at once.
	return !@{ $live->{ports} } && time < build_time($copy->{State}{StartedAt}) + $STAY_SECONDS ? 'young' : '';
}

# Wait until the copy of a container is as far as the live one, and return true if it is. Many end while others are not ready.
sub await_copy {
	my ($live) = @_;
	$live->{deadline} //= time + $START_SECONDS;
	my $pause = 0.1;
	while (($live->{shortfall} = shortfall($live)) && time < $live->{deadline}) {
		if ($live->{shortfall} eq 'ended') {
			last if $live->{starts} >= $STARTS_MAX;
			pause(2**$live->{starts}++);
			run(qw(docker start), copy_name($live));
		}
		pause($pause *= $pause < 0.5 ? 1.2 : 1);
	}
	return !$live->{shortfall};
}

# Create and start the copy of a container, after those that it depends on.
sub start_copy {
	my ($live, $data, @all) = @_;
	return if $live->{starts}++;
	for (dependencies($live, @all)) {
		my ($other, $condition) = @$_;
		start_copy($other, $data, @all);
		await_copy($other) if $condition =~ /healthy|completed/;
	}
	call_docker('POST', '/containers/create?name=' . copy_name($live), copy_definition($live, network_owner($live, @all), $data, $live->{memory}));
	run(qw(docker start), copy_name($live));
}

# Return the pages of a copy. A server often listens before the application behind it answers.
sub await_pages {
	my ($live) = @_;
	my $working = sub { scalar grep { !/"part":/ && /"status":"[1-4]/ } split /\n/, $_[0] };
	my ($deadline, $pages) = (time + $PAGE_SECONDS);
	pause(2) while $working->($pages = pages_of($live, copy_of($live))) < $working->($live->{pages}) && time < $deadline;
	return $pages;
}

sub page_outline { return join ' ', sort map {/"(?:status|failed|type|title|flaw|ending|styles)":"[^"]*"/g} $_[0] // '' }

# Report the copy of a container as a fact of this type. Return true if it seems to be as good as the live one.
sub report_container {
	my ($type, $live) = @_;
	my $pages = await_copy($live) && $live->{pages} ? await_pages($live) : undef;
	fact($type, name => service_of($live), %$live{qw(shortfall exit_code)}, live_pages => $live->{pages} || undef, pages => $pages);
	print STDERR "---- the log of ", copy_name($live), "\n", run(qw(sh -c), 'docker logs -n 30 "$0" 2>&1', copy_name($live));
	return !$live->{shortfall} && page_outline($pages) eq page_outline($live->{pages});
}
