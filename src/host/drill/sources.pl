
# ---- where the data of the copy comes from ----
#
# A piece is the source of one or more live mounts: {source, name, mount, container, is_written}, what opsdeck-coverage
# has found out about it, and `saved`, its best place in a snapshot.

my $LENT_BYTES_MAX   = 100 * $MB;
my $DUMPS_TRIED      = 12;
my $ROLE_DUMPS_TRIED = 3;

# Return "PROGRAM ACCOUNT REPOSITORY ENV-FILE PASSWORD-FILE" for each declared repository.
sub repositories {
	return map { join ' ', (split)[ 4, 1, 0, 2, 3 ] } split /\n/, must_run('/bin/sh', "$LIB/opsdeck-host", 'repositories');
}

sub repository_name { return join ' ', (split ' ', $_[0]{repository})[ 0, 2 ] }

sub pieces_of {
	my @containers = @_;
	my %pieces;
	for my $container (@containers) {
		for my $mount (mounts_of($container)) {
			my $name = $mount->{Type} eq 'bind' ? $mount->{Source} : $mount->{Name};
			$name = service_of($container) . ":$mount->{Destination}" if $name =~ /^[0-9a-f]{64}\z/;
			my $piece = $pieces{ $mount->{Source} } //= { source => $mount->{Source}, name => $name };
			@$piece{qw(mount container)} = ($mount, $container) if !$piece->{mount} || $mount->{RW} && !$piece->{is_written};
			$piece->{is_written} ||= $mount->{RW};
		}
	}
	return @pieces{ sort keys %pieces };
}

# Return the paths of the project's Compose and environment files. Only Compose knows them all, and the check compose-drift
# has saved which it reads.
sub definition_files {
	my ($project, @containers) = @_;
	my @read = read_file('/var/lib/opsdeck-images/drift' . substr $project->{directory} =~ tr{/}{+}r, -200) =~ /^file (.+)/mg;
	return grep { -f && -s _ } uniq @{ $project->{files} }, "$project->{directory}/.env", @read,
		map { split /,/, compose_label($_, 'project.environment_file') } @containers;
}

# Ask opsdeck-coverage about the pieces, and add its answers to them. Return its records by their types.
sub find_places {
	my @pieces = @_;
	my @mounts = map { as_json({ %{ $_->{mount} }{qw(Type Name Source Destination)}, RW => \'true' }) } @pieces;
	my %records;
	for my $block (split /\n\n/, must_run("$LIB/opsdeck-coverage", 'places', @mounts, repositories())) {
		my %record = map {s/%([0-9A-F]{2})/chr hex $1/ger} $block =~ /^(\w+)=(.*)/mg;
		push @{ $records{ $record{type} } }, \%record;
	}
	for my $piece (@pieces) {
		my $live = first { $_->{name} eq $piece->{source} } @{ $records{data} };
		%$piece = (%$live, %$piece);
		my @copies = grep { $_->{name} eq $piece->{source} } @{ $records{copy} };
		($piece->{saved}) = sort { ($b->{held} >= 50) <=> ($a->{held} >= 50) || $b->{at} <=> $a->{at} } grep { $_->{files} } @copies;
		# A snapshot has such files under a path that may or may not be this piece.
		$piece->{unsure} = 1 if @copies && !$piece->{saved};
	}
	return \%records;
}

sub live_bytes { return $_[0]{bytes} //= (run(qw(du -sxb --), $_[0]{source}) =~ /^(\d+)/)[0] // 0 }

# A device, a socket or a system directory has no copy. A plain file such as /etc/localtime is lent.
sub is_of_host {
	my ($piece) = @_;
	return 0 if $piece->{mount}{Type} eq 'volume' || $piece->{source} eq '/etc/ssl/certs';
	return $piece->{source} =~ m{^/(?:proc|sys|dev)/} || !(-f $piece->{source} || -d _ && !$piece->{system});
}

# Say how the copy gets a piece that is no database: restored, lent by the live container, empty, skipped, or absent.
sub way_of {
	my ($piece) = @_;
	return 'skipped' if is_barred($piece->{source}) || any { $_ eq $piece->{name} } @without;
	return $piece->{mount}{Type} eq 'volume' ? 'empty' : 'lent' if $piece->{system};
	return 'restored' if $piece->{saved};
	return 'empty'    if !$piece->{files} && !$piece->{unlisted};
	return live_bytes($piece) < $LENT_BYTES_MAX ? 'lent' : 'skipped' if !$piece->{is_written};
	return $piece->{disposable} || $piece->{container}{Config}{Image} =~ m{(?:^|/)(?:redis|valkey)[^/]*\z} ? 'empty' : 'absent';
}

sub mentions {
	my ($text, $name) = map { lc " $_ " =~ s/[^[:alnum:]]+/ /gr } @_;
	return index($text, $name) >= 0;
}

# The containers of databases and of backup tools write dumps. Any other may store what a visitor sends.
sub takes_uploads { return $_[0]{Config}{Image} =~ s{.*/|[:@].*}{}gr !~ /postg|pgvecto|timescale|mariadb|mysql|backup|restic|borg/ }

# Mark the dumps that are `exposed`: they lie where such a container can write, so anybody may have put them there.
# A snapshot of a relative path has only the end of a directory's name.
sub mark_exposed {
	my ($records, @containers) = @_;
	my %is_open = map { ($_->{Source} => 1) } grep { $_->{RW} } map { mounts_of($_) } grep { takes_uploads($_) } @containers;
	my @places  = (keys %is_open, (map {m{(?=((?:/[^/]+){2,})\z)}g} keys %is_open),
		map { $_->{place} // () } grep { $is_open{ $_->{name} } } @{ $records->{copy} // [] });
	for my $dump (grep { !$_->{declared} } @{ $records->{dump} // [] }) {
		$dump->{exposed} = any { index($dump->{place}, s{/?\z}{/}r) == 0 } @places;
	}
}

sub may_have_roles { return $_[0]{bytes} < $MB && $_[0]{place} =~ m{(?<![a-z])(?:global|role|user|grant)s?(?![a-z])[^/]*\z}i }

# Return the dumps that may be of this database server, the likeliest first. A dump does not say which server it is from, so
# it belongs to the project with the longest name that its path has. If none is `named` so, those of no project are left.
# An exposed dump never counts as named, and never stands in for one that is.
sub dumps_for {
	my ($project, $databases, $dumps, @others) = @_;
	my (@own, @loose);
	for my $dump (@$dumps) {
		my @holders = grep { index($dump->{place}, "$_->{directory}/") == 0 } $project, @others;
		my ($owner) = sort { length $b->{name} <=> length $a->{name} } grep { mentions($dump->{place}, $_->{name}) } $project, @others;
		$owner //= $holders[0];
		next if $owner && $owner != $project;
		my $is_named = $owner || any { $_ ne 'postgres' && mentions($dump->{place} =~ s{.*/}{}sr, $_) } @$databases;
		next if $dump->{exposed} && !$owner;
		push @{ $is_named && !$dump->{exposed} ? \@own : \@loose }, { %$dump, named => $owner && !$dump->{exposed} ? 1 : 0 };
	}
	my @all = sort { $b->{named} <=> $a->{named} || $b->{at} <=> $a->{at} } @own;
	# A dump of roles is no reason to pass over one of a database.
	my @plain = grep { !may_have_roles($_) } @loose;
	push @all, @plain ? @plain : @loose if !any { !may_have_roles($_) } @own;
	return splice @all, 0, $DUMPS_TRIED + @$databases;
}

# In the same way, return the files that may be dumps of this server's roles. If the project has several such servers, none is `named`.
sub role_dumps_for {
	my ($project, $servers, $dumps, @others) = @_;
	my @found = dumps_for($project, [], [ grep { !$_->{exposed} && may_have_roles($_) } @$dumps ], @others);
	return map { +{ %$_, named => $servers == 1 && $_->{named} ? 1 : 0 } } splice @found, 0, $ROLE_DUMPS_TRIED;
}
