
# ---- the new commits of the checkouts that have projects ----
#
# Fetching and resolving them takes a while, so the answer is saved. Its lines are those of do_foresee in steps/checkout.sh.

sub commits_file { my ($top) = @_; return "$STATE/commits" . substr $top =~ tr{/}{+}r, -200 }

# The runner prints a line for each directory, so a name must not have a line break.
sub checkouts_of {
	my @projects    = @_;
	my @directories = grep {m{^/[^\n]+\z}} map { $_->{directory} } @projects or return;
	my $tops        = output_of('/bin/sh', "$LIB/opsdeck-host", 'checkouts', @directories);
	die "the runner does not list the checkouts\n" if $?;
	return uniq $tops =~ m{^(/[!-\[\]-~]+)$}mg;
}

sub find_commits {
	my ($top) = @_;
	my $text = output_within(300, '/bin/sh', "$LIB/opsdeck-host", 'foresee', 'checkout', 'pull', $top);
	$text .= "status $?\n" if $?;
	return write_state(commits_file($top), $text);
}

# Print one line of JSON for each checkout. One that is examined for the first time may have no lines yet,
# and after a slow fetch they are those of the one before.
sub report_commits {
	my @tops = checkouts_of(has_program('docker') ? running_projects() : ()) or return;
	my $has_ended = in_background('commits', sub { find_commits($_) for @tops });
	for my $top (@tops) {
		utf8::decode(my $text = read_file(commits_file($top)));
		print to_json({ directory => $top, fetching => $has_ended ? undef : 1, lines => -e commits_file($top) ? [ split /\n/, $text ] : undef }), "\n";
	}
	return;
}

# The files have the JSON of a project in two commits, and the services are those that run. See print_changes.
sub print_project_changes {
	my ($old, $new, @running) = @_;
	my @texts = map { read_file($_) } $old, $new;
	print without_rights(60, sub { print_changes(@texts, @running) }) // exit 1;
	return;
}
