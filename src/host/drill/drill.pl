
# ---- one drill, from the live project to the facts ----

# What a database server needs beyond its data. PostgreSQL keeps up to 1 GB of its log.
my $SERVER_BYTES = 1200 * $MB;
my $SPARE_BYTES  = 300 * $MB;

# Return the containers that can be copied, and report the others.
sub choose_containers {
	my ($pieces, @all) = @_;
	my %is_of_host = map { ($_->{source} => 1) } grep { is_of_host($_) } @$pieces;
	$_->{left_out} = why_left_out($_) // ((any { $is_of_host{ $_->{Source} } } mounts_of($_)) ? 'mount' : undef) for @all;
	for my $container (@all) {
		my $owner = network_owner($container, @all);
		$container->{left_out} //= 'network' if !$owner || $owner->{left_out};
		fact('service', name => service_of($container), left_out => $container->{left_out});
	}
	return grep { !$_->{left_out} } @all;
}

# Another container, such as one that makes backups, may have the files of a database server too.
sub find_server {
	my ($piece, $project, $dumps, @containers) = @_;
	for my $container (grep { is_running($_) && any { $_->{RW} && $_->{Source} eq $piece->{source} } mounts_of($_) } @containers) {
		$piece->{databases} = live_databases($piece->{engine}, $container) or next;
		$piece->{container}  = $container;
		$container->{engine} = $piece->{engine};
		$piece->{dumps} = [ dumps_for($project, [ keys %{ $piece->{databases} } ], $dumps // [], @{ $project->{others} }) ];
		# Only a dump that is surely this project's is preferred to its files.
		@{ $piece->{dumps} } = grep { $_->{named} } @{ $piece->{dumps} } if $piece->{saved};
		return;
	}
	give_up('login', name => $piece->{name});
}

# Return the containers and the pieces of the copy. Nothing is made yet.
sub plan {
	my ($project) = @_;
	my @members = @{ $project->{members} = [ members_of($project) ] };
	my @found   = pieces_of(@members);
	my @files   = map { +{ source => $_, mount => { Type => 'bind', Source => $_, Destination => '/file' } } } definition_files($project, @members);
	my $records = find_places(@found, @files);
	give_up('no-data') unless any { $_->{is_written} && ($_->{files} || $_->{unlisted}) && !$_->{disposable} } @found;
	fact('unread', by => repository_name($_)) for @{ $records->{unread} // [] };
	give_up('no-backup') unless $records->{snapshot};
	fact('backups', newest => max(map { $_->{at} } @{ $records->{snapshot} }), lacks => [ map { $_->{source} } grep { !$_->{saved} } @files ]);

	my @containers = choose_containers(\@found, @members);
	my %found      = map { ($_->{source} => $_) } @found;
	my @pieces     = map { +{ %{ $found{ $_->{source} } }, %$_ } } pieces_of(@containers);
	give_up('left-out') unless any { $_->{is_written} && ($_->{files} || $_->{unlisted}) } @pieces;
	my %is_kept = map { ($_->{source} => 1) } @pieces;
	give_up('left-out') if any { $_->{engine} && $_->{is_written} && !$is_kept{ $_->{source} } && way_of($_) ne 'skipped' } @found;
	$_->{way} = way_of($_) for @pieces;
	mark_exposed($records, inspect('container', split ' ', ask_docker(qw(ps -aq)))) if $records->{dump};
	my @servers = grep { $_->{engine} && $_->{way} ne 'skipped' && $_->{is_written} } @pieces;
	for my $server (@servers) {
		find_server($server, $project, $records->{dump}, @containers);
		my $alike = grep { $_->{engine} eq $server->{engine} } @servers;
		$server->{role_dumps} = [ role_dumps_for($project, $alike, $records->{dump} // [], @{ $project->{others} }) ];
		$server->{logins}     = [ map { logins_of($_) } @members ];
	}
	return (\@containers, \@pieces);
}

sub bytes_needed {
	my ($piece) = @_;
	my $saved = $piece->{way} eq 'restored' ? $piece->{saved}{bytes} + 8192 * $piece->{saved}{files} : 0;
	return max($saved, live_bytes($piece)) + $SERVER_BYTES + max(0, map { $_->{bytes} } @{ $piece->{dumps} }) if $piece->{databases};
	return $piece->{way} eq 'lent' ? live_bytes($piece) : $saved && $saved + sqlite_bytes($piece);
}

# Return the arguments for give_up if there is no room for a disk of this size.
sub lack_of_room {
	my ($needed, $gigabytes, @pieces) = @_;
	my ($largest) = sort { bytes_needed($b) <=> bytes_needed($a) } @pieces;
	return ('size', needed => $needed, name => $largest->{name}) if $needed > $gigabytes * 1e9;
	my $allowed = int free_bytes($STATE) / 2;
	return $needed > $allowed ? ('space', needed => $needed, allowed => $allowed, name => $largest->{name}) : ();
}

sub disk_size {
	my ($gigabytes, @pieces) = @_;
	my $needed   = int $SPARE_BYTES + 1.15 * sum0 map { bytes_needed($_) } @pieces;
	my @obstacle = lack_of_room($needed, $gigabytes, @pieces);
	give_up(@obstacle) if @obstacle;
	return $needed;
}

# Report the pieces, and end the drill if one of them is in no backup.
sub report_pieces {
	my @pieces = @_;
	for my $piece (grep { !$_->{system} } @pieces) {
		my $saved = $piece->{way} eq 'restored' && $piece->{saved};
		fact('data', %$piece{qw(name way engine since unlisted unsure)},
			$saved ? (%$saved{qw(at files lacking missing)}, by => repository_name($saved)) : ());
	}
	give_up('absent') if any { $_->{way} eq 'absent' } @pieces;
}

# Return false if a database among the pieces is broken.
sub provide_and_check {
	my @pieces = @_;
	provide($_) for @pieces;
	report_sqlite($_) for grep { $_->{way} eq 'restored' && !$_->{engine} } @pieces;
	return !any { $_->{is_broken} } @pieces;
}

# Do that in another process. Return a function that waits for its result, and ends the drill if that process has given up.
sub provide_meanwhile {
	my @pieces = @_;
	my $pid    = open(my $pipe, '-|') // die "cannot start a process: $!\n";
	if (!$pid) {
		syswrite STDOUT, provide_and_check(@pieces) ? 'sound' : 'broken';
		POSIX::_exit(0);
	}
	return sub {
		my $result = read_all($pipe);
		close $pipe or die "the restore has failed\n";
		return $result ? $result eq 'sound' : exit 0;
	};
}

sub bring_up_server {
	my ($server, $data, @containers) = @_;
	start_copy($server->{container}, $data, @containers);
	await_copy($server->{container}) or return 0;
	report_server($server);
	return !$server->{is_broken};
}

# Restore the data, and start the containers. The database servers come first and alone, or the application would make tables.
# Return the containers that are worth a look: none, once a database has turned out to be broken.
sub bring_up {
	my ($containers, $pieces) = @_;
	my @servers = grep { $_->{databases} } @$pieces;
	for my $server (@servers) {
		$server->{way} = 'dump' if $server->{dump} = next_dump($server, keys %{ $server->{databases} });
	}
	report_pieces(@$pieces);
	fact('restoring');
	make_network();
	start_guard();
	my %data = map { ($_->{source} => $_) } give_paths(@$pieces);
	# The servers load their dumps while the other data is restored, unless they need other containers.
	my @first    = map { $_->{container} } @servers;
	my %is_early = map { ($_->{Source} => 1) } map { mounts_of($_) } (any { dependencies($_, @$containers) } @first) ? @$containers : @first;
	provide_and_check(grep { $is_early{ $_->{source} } } @$pieces) or return;
	my $await_rest = provide_meanwhile(grep { !$is_early{ $_->{source} } } @$pieces);
	my $failed     = first { !bring_up_server($_, \%data, @$containers) } @servers;
	$await_rest->() or return;
	return $failed->{is_broken} ? () : $failed->{container} if $failed;
	start_copy($_, \%data, @$containers) for @$containers;
	return @$containers;
}

# Start new containers on the data that is there, the database servers first.
sub start_again {
	my ($containers, $data) = @_;
	delete @$_{qw(starts deadline)} for @$containers;
	for my $server (grep { $_->{engine} } @$containers) {
		start_copy($server, $data, @$containers);
		await_copy($server);
	}
	start_copy($_, $data, @$containers) for @$containers;
}

# A copy can also fail because it has no internet, or lacks a right. So start it again with the live data in place of the
# backup's. Only if that works is the backup at fault.
sub run_control {
	my ($containers, $pieces) = @_;
	fact('control');
	detail('---- the same with the live data');
	remove_containers();
	must_run(qw(rm -rf), "$DISK/data");
	mkdir "$DISK/data", 0700 or die "cannot make a directory: $!\n";
	$_->{way} = 'lent' for grep { $_->{way} eq 'restored' || $_->{way} eq 'dump' } @$pieces;
	provide($_) for give_paths(@$pieces);
	start_again($containers, { map { ($_->{source} => $_) } @$pieces });
	report_container('control', $_) for @$containers;
}

sub report_done {
	my $kills = run(qw(docker events --until 0s --since), $now, qw(-f event=oom -f), "label=$DRILL");
	fact('done', out_of_memory => $kills ? 1 : undef, full => free_bytes($DISK) < 8 * $MB ? 1 : undef);
}

sub drill {
	(my ($directory, $gigabytes), @without) = @_;
	my @projects = running_projects();
	my $project  = (first { $_->{directory} eq $directory } @projects) // give_up('stopped');
	$project->{others} = [ grep { $_ != $project } @projects ];
	my ($containers, $pieces) = plan($project);
	my $bytes = disk_size($gigabytes, @$pieces);
	share_memory(@$containers);
	for my $container (@$containers) {
		$container->{ports} = [ live_ports($container) ];
		$container->{pages} = pages_of($container, $container) unless $container->{engine};
	}
	# A rehearsal that cannot be done must not prevent the drill.
	my $update   = from_json(read_file($FACTS))->{rehearsal};
	my $more     = $update ? rehearsal_bytes($update, @$pieces) : 0;
	my @obstacle = lack_of_room($bytes + $more, $gigabytes, @$pieces);
	make_disk(@obstacle ? $bytes : $bytes + $more);
	my @started = bring_up($containers, $pieces);
	my @worse   = grep { !report_container('container', $_) } @started;
	report_done();
	return run_control($containers, $pieces) if @worse;
	return if !$update || @started != @$containers;
	fact('end', at => time, outcome => 'success');
	detail('---- the rehearsal');
	give_up(@obstacle) if @obstacle;
	give_up('unchanged') if any { $_->{left_out} && change_of($update, $_) } @{ $project->{members} };
	rehearse($update, $directory, $containers, $pieces);
}
