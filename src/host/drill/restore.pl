
# ---- putting data on the drill's disk ----
#
# Each piece becomes $DISK/data/NUMBER, even one that lies within another. No container can reach that directory, so none can
# put a link in the place of a mount before Docker follows it.

my $data_count = 0;

sub new_data_path { return "$DISK/data/" . ++$data_count }

sub give_live_owner {
	my ($piece, $path) = @_;
	my ($mode, $owner, $group) = (stat $piece->{source})[ 2, 4, 5 ];
	must_run(qw(chown -hR), "$owner:$group", $path);
	chmod $mode & 01777, $path;
}

# Run the restore as the step type backup does: under the declared account, which can write only to this directory.
sub run_restore {
	my ($saved, $stage) = @_;
	my ($program, $account, $location, @files) = split ' ', $saved->{repository};
	mkdir $stage and chmod 0755, $stage or die "cannot make a directory: $!\n";
	must_run(qw(install -d -m 700 -o), $account =~ s/:.*//r, "$stage/files", "$stage/tmp");
	# With a pipe, the program has no descriptor of a file outside its directory.
	print STDERR output_after(sub { chdir $stage and open STDERR, '>&', \*STDOUT or die "$!\n" },
		qw(unshare --mount --pid --kill-child --mount-proc), "$LIB/opsdeck-restore", $account, 86400,
		"$LIB/opsdeck-backup", $location, @files, $program, 'restore-path', @$saved{qw(id place)}, '/dev/restore/files');
	return $? >> 8;
}

# Restore a place in a snapshot to $path, and return that. A second attempt outlasts a lost connection or a prune.
sub restore {
	my ($saved, $name, $path) = @_;
	my $stage = "$path.stage";
	for my $is_last (0, 1) {
		my $status = run_restore($saved, $stage);
		give_up('busy', by => repository_name($saved)) if $status == 75;
		give_up('links') if $status == 78;
		my $entry = $status == 0 && plain_entry("$stage/files", $saved->{place});
		return $path if $entry && rename($entry, $path) && defined must_run(qw(rm -rf), $stage);
		give_up('full') if free_bytes($DISK) < 8 * $MB;
		give_up('unrestorable', name => $name, by => repository_name($saved)) if $is_last;
		must_run(qw(rm -rf), $stage);
	}
}

sub make_empty {
	my ($piece) = @_;
	my $path = $piece->{path};
	-f $piece->{source} ? write_file('>', $path, '') : mkdir $path;
	give_live_owner($piece, $path);
}

# Copy a piece from the live container. Docker reads it within that container, where no link leads to a file of the host.
sub lend {
	my ($piece) = @_;
	my ($path, $stage, $target) = ($piece->{path}, "$piece->{path}.stage", $piece->{mount}{Destination});
	mkdir $stage;
	run(qw(sh -c), 'docker cp -L "$0" - | tar -xpf - --numeric-owner -C "$1"', "$piece->{container}{Id}:$target", $stage);
	my ($entry) = map { plain_entry($stage, s{.*/}{}sr) } glob "$stage/* $stage/.[!.]*";
	make_empty($piece) unless $entry && rename $entry, $path;
	must_run(qw(rm -rf), $stage);
}

# Give each piece its `path`, and return them.
sub give_paths {
	my @pieces = @_;
	@$_{qw(path is_empty)} = (new_data_path(), scalar $_->{way} !~ /^(?:restored|lent)\z/) for @pieces;
	return @pieces;
}

# Fill the path of a piece, in the `way` that was chosen for it.
sub provide {
	my ($piece) = @_;
	return make_empty($piece) if $piece->{is_empty};
	return lend($piece)       if $piece->{way} eq 'lent';
	restore(@$piece{qw(saved name path)});
	# Only root can give files their owners. The top of a snapshot has none.
	give_live_owner($piece, $piece->{path}) if $piece->{saved}{repository} !~ /^\S+ root / || $piece->{saved}{place} eq '/';
}
