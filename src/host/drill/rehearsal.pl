
# ---- a rehearsal: the copy gets the images of a major update, once it has passed its drill ----
#
# An update is {update, changes}. The first is its name for the server, and the second maps the live names of images to
# {repository, tag, digest}. schedule.pl has confirmed these.

# The write-ahead log of a load; as in steps/compose_postgres.sh.
my $LOAD_BYTES = 512 * $MB;

sub change_of { my ($update, $container) = @_; return $update->{changes}{ $container->{Config}{Image} } }

# A new cluster of PostgreSQL is made beside the old one.
sub rehearsal_bytes {
	my ($update, @pieces) = @_;
	return sum0 map { live_bytes($_) + $LOAD_BYTES } grep { $_->{databases} && change_of($update, $_->{container}) } @pieces;
}

# Pull an image by its digest, so that no tag moves, and return its description.
sub pull_image {
	my ($change) = @_;
	my $name = "$change->{repository}\@$change->{digest}";
	my ($image) = inspect('image', $name);
	return $image if $image;
	my $known = ask_docker(qw(images -aq --no-trunc));
	mkdir $PULLED, 0700;
	write_file('>', "$PULLED/$change->{digest}", $name);
	run(qw(docker pull -q), $name);
	($image) = inspect('image', $name) or give_up('pull', name => "$change->{repository}:$change->{tag}");
	unlink "$PULLED/$change->{digest}" if index($known, $image->{Id}) >= 0;
	return $image;
}

# Return the variables that a container has not inherited. Docker appends those of the image, in their order.
sub own_variables {
	my ($container) = @_;
	my @own = @{ $container->{Config}{Env} // [] };
	for my $inherited (reverse @{ $container->{image}{Config}{Env} // [] }) {
		pop @own if @own && $own[-1] eq $inherited;
	}
	return @own;
}

# Describe a container as Compose would create it from another image: it keeps its own settings, and loses the old image's.
sub replace_image {
	my ($container, $image) = @_;
	my ($config, $old) = ($container->{Config}, $container->{image}{Config});
	my $is_inherited = sub { to_json([ $config->{ $_[0] } // '' ]) eq to_json([ $old->{ $_[0] } // '' ]) };
	# With an entrypoint of its own, a container inherits no command.
	delete @$config{ grep { $is_inherited->($_) } qw(User WorkingDir), $is_inherited->('Entrypoint') ? qw(Entrypoint Cmd) : () };
	$config->{Env} = [ own_variables($container) ];
	if (to_json($config->{Healthcheck}{Test} // []) eq to_json($old->{Healthcheck}{Test} // [])) {
		$config->{Healthcheck} = $image->{Config}{Healthcheck};
		delete $container->{State}{Health} if ($image->{Config}{Healthcheck}{Test}[0] // 'NONE') eq 'NONE';
	}
	@$container{qw(Image image)} = ($image->{Id}, $image);
}

sub variable_of {
	my ($object, $name) = @_;
	return (map {/^$name=(.*)/s} reverse @{ $object->{Config}{Env} // [] })[0] // '';
}

# Return {container, old, from, to, pgdata, owner} if the running copy has a cluster of PostgreSQL that the image cannot read.
sub conversion_of {
	my ($container, $image) = @_;
	my ($from, $to) = map { variable_of($_, 'PG_MAJOR') } $container->{image}, $image;
	my $pgdata = variable_of($container, 'PGDATA') =~ s{/*\z}{}r;
	return if "$from $to" !~ /\A\d+ \d+\z/ || $from == $to || $pgdata !~ m{\A(?:/\w[\w.-]*)+\z}a;
	my ($owner) = run(qw(docker exec), copy_name($container), qw(stat -c %u:%g), "$pgdata/PG_VERSION") =~ /\A(\d+:\d+)$/ or return;
	return { container => $container, old => $container->{image}, from => $from, to => $to, pgdata => $pgdata, owner => $owner };
}

# Start the containers that compose_postgres.sh calls old and new. They have the mounts and the confinement of the server's copy.
sub start_helpers {
	my ($conversion, $data, $memory) = @_;
	my ($server, $owner) = @$conversion{qw(container owner)};
	my %texts  = ('/etc/passwd' => "postgres:x:${owner}::/:/bin/sh\n", '/opsdeck-hba' => "host all all 127.0.0.1/32 trust\n");
	my @mounts = grep { !$texts{ $_->{Destination} } } mounts_of($server);
	for my $target (keys %texts) {
		my $path = new_data_path();
		write_file('>', $path, $texts{$target});
		chmod 0644, $path;
		$data->{$path} = { path => $path };
		push @mounts, { Type => 'bind', Source => $path, Destination => $target };
	}
	my @helpers = map {
		+{ Name => "/postgres-$_->[0]", Image => $_->[1]{Id}, image => $_->[1], Mounts => \@mounts,
			Config     => { Entrypoint => ['sleep'], Cmd => ['86400'], User => $owner, Healthcheck => { Test => ['NONE'] } },
			HostConfig => { %{ $server->{HostConfig} }{qw(SecurityOpt Runtime)}, NetworkMode => 'none', CapDrop => ['ALL'] } }
	} [ old => $conversion->{old} ], [ new => $server->{image} ];
	for my $helper (@helpers) {
		call_docker('POST', '/containers/create?name=' . copy_name($helper), copy_definition($helper, $helpers[0], $data, $memory / @helpers));
		must_run(qw(docker start), copy_name($helper));
	}
}

# Dump, load and compare with the code of the real update. Return true if the copy's data is in the new version.
sub convert {
	my ($conversion, $directory, $data, $memory) = @_;
	my ($server, $scratch) = ($conversion->{container}, new_data_path());
	mkdir $scratch, 0700 or die "cannot make a directory: $!\n";
	write_file('>', "$scratch/conversion", join(' ', name_of($server), @$conversion{qw(from to pgdata)}) . "\n");
	start_helpers($conversion, $data, $memory);
	my $said = output_after(sub { open STDERR, '>&', \*STDOUT or die "$!\n" },
		qw(env -i), "PATH=$ENV{PATH}", "kinds=$LIB/steps", "dir=$scratch", '/bin/sh', "$LIB/opsdeck-host", qw(phase rehearse compose update), $directory);
	my $is_loaded = $? == 0;
	print STDERR $said, read_file("$scratch/postgres.err");
	fact('conversion', to => $conversion->{to}, refusal => $is_loaded ? undef : ($said =~ /^refused: fact (postgres-[a-z-]+)/m)[0] // 'unknown');
	remove_containers();
	# The real update may move the cluster within its mount, which its review has examined.
	$server->{Config}{Env} = [ (grep { !/^PGDATA=/ } @{ $server->{Config}{Env} }), "PGDATA=$conversion->{pgdata}" ];
	return $is_loaded;
}

# The database servers stop last, and get the time to close their files.
sub stop_copies {
	my @containers = @_;
	my @clients = map { copy_name($_) } grep { !$_->{engine} } @containers;
	run(qw(docker stop), @clients) if @clients;
	run(qw(docker stop -t 300), copy_name($_)) for grep { $_->{engine} } @containers;
	remove_containers();
}

# Report how the copy works with the new images. From the time when all are up, none may end, as after a real update.
sub try_new_images {
	my ($containers, $data) = @_;
	start_again($containers, $data);
	await_copy($_) for @$containers;
	pause($STAY_SECONDS);
	$_->{starts} = $STARTS_MAX for @$containers;
	report_container('container', $_) for @$containers;
}

sub rehearse {
	my ($update, $directory, $containers, $pieces) = @_;
	my %images   = map { ($_ => pull_image($update->{changes}{$_})) } sort keys %{ $update->{changes} };
	my @replaced = grep { change_of($update, $_) } @$containers;
	my @conversions = map { conversion_of($_, $images{ $_->{Config}{Image} }) } @replaced;
	$_->{container}{engine} = 'postgresql' for @conversions;
	stop_copies(@$containers);
	replace_image($_, $images{ $_->{Config}{Image} }) for @replaced;
	my %data   = map { ($_->{source} => $_) } @$pieces;
	my $memory = sum0 map { $_->{memory} } @$containers;
	try_new_images($containers, \%data) unless any { !convert($_, $directory, \%data, $memory) } @conversions;
	report_done();
}
