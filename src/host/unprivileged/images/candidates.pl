
# ---- the candidates for an update of one image ----
#
# The check chooses among them, since it has the minimum age and the versions to skip. So they are the
# highest tag of each series, those found on earlier days, and a new digest behind the present tag.

my $TRIES_MAX   = 3;    # tags of one series that are examined
my $EARLIER_MAX = 8;

# Return how many numbers of its version decide the format of a database's files, or 0 for another image.
sub database_numbers {
	my ($name, $running) = @_;
	my $config = $running->{Config};
	my $signs  = join ' ', '', $name->{path} =~ s{.*/}{}r, keys %{ $config->{Volumes} // {} },
		keys %{ $config->{ExposedPorts} // {} }, map({ s/=.*//sr } @{ $config->{Env} // [] }), '';
	return 2 if $signs =~ m{ (?:(?:mariadb|mysql|percona|mongo|mongodb)(?:-server)?|/var/lib/mysql|(?:3306|27017)/tcp) };
	return $name->{tag} =~ /^9\b/ ? 2 : 1 if $signs =~ m{ (?:postgres|postgresql|PGDATA|/var/lib/postgresql\S*|5432/tcp) };
	my $others = qr/db|database|redis|valkey|(?:couch|influx)db|(?:elastic|open|meili)search|clickhouse|cassandra|neo4j|etcd|cockroach/;
	return $signs =~ m{ (?:$others(?:-server)?|(?:1433|6379)/tcp) } ? 1 : 0;
}

# Return the numbers of the version label. Images that are built on Ubuntu inherit its label, which says nothing.
sub labelled_version {
	my $label = $_[0]{'org.opencontainers.image.version'} // $_[0]{'org.label-schema.version'} // '';
	return $label !~ /^\d\d\.(?:04|10)\z/ && $label =~ /^v?(\d{1,9}(?:\.\d{1,9}){1,4})(?!\d)/ ? $1 : undef;
}

sub release_notes {
	my ($labels) = @_;
	my $url = first { defined && m{^https://[\w.-]{1,80}(?:/[\w./~-]{0,120})?\z}a }
		map { $labels->{$_} } qw(org.opencontainers.image.source org.label-schema.vcs-url org.opencontainers.image.url);
	return $url && $url =~ s{^(https://(?:github\.com|codeberg\.org)/[^/]+/[^/]+?)(?:\.git)?/?\z}{$1/releases}r;
}

# With containerd's store, the ID of an image is the digest of the index, which also changes if only another platform
# is rebuilt. The layers and the build time tell whether this platform's image is the same.
sub content_of { return join ' ', build_time($_[0]) // '', map { substr $_, -12 } @{ $_[1] // [] } }

# A "search" has the access to a repository, the running image, and two maps from digests to descriptions:
# those `known` from earlier searches, and those `examined` in this one. No digest is fetched twice.
sub describe_digest {
	my ($search, $digest) = @_;
	my $known = $search->{known}{$digest} // {};
	return $search->{examined}{$digest} //= defined $known->{content} ? $known : do {
		my ($id, $configuration) = get_configuration($search->{access}, $digest, $search->{running});
		my $labels = $configuration->{config}{Labels} // {};
		+{ id => $id, seen => $known->{seen} // $now, built => build_time($configuration->{created}),
			content => content_of($configuration->{created}, $configuration->{rootfs}{diff_ids}),
			label => labelled_version($labels), notes => release_notes($labels) };
	};
}

# Return the version that a tag promises, or else the label's. In "ubuntu-22.04", the number is not the program's.
sub version_of {
	my ($search, $tag, $label) = @_;
	my $parsed = parse_tag($tag);
	return $parsed && !$parsed->{prefix} && @{ $parsed->{numbers} } >= $search->{database} ? $parsed : parse_tag($label);
}

sub version_text { return $_[0] && join '.', @{ $_[0]{numbers} } }

sub class_of_update {
	my ($search, $tag, $old, $new) = @_;
	return 'major' if !$old || !$new || shared_numbers($old->{numbers}, $new->{numbers}) < ($search->{database} || 1);
	return $tag eq $search->{access}{tag} ? 'digest' : class_of_change($old, $new);
}

# Return the candidate for a tag, or nothing if its image is no update.
sub examine_tag {
	my ($search, $tag) = @_;
	my ($running, $present_tag) = ($search->{running}, $search->{access}{tag});
	my $is_same_tag = $tag eq $present_tag;
	my $digest      = digest_of($search->{access}, $tag);
	$search->{is_gone} = 1 if $is_same_tag && !$digest;
	return if !$digest || $is_same_tag && any {/\Q$digest\E\z/} $running->{Id}, @{ $running->{RepoDigests} };
	my $image = describe_digest($search, $digest);
	my $built = build_time($running->{Created});
	my $layers = $running->{RootFS}{Layers};
	my $is_same_image = $layers && $image->{content} eq content_of($running->{Created}, $layers);
	return if !$image->{id} || $is_same_tag && ($image->{id} eq $running->{Id} || $is_same_image);
	# A build time in the future would hide every update.
	return if $built && $built <= $now && $image->{built} && $image->{built} < $built;
	my ($old, $new) = $is_same_tag ? ($search->{version}, version_of($search, $tag, $image->{label}))
		: map { parse_tag($_) } $present_tag, $tag;
	return if $old && $new && compare_versions($new, $old) < 0;
	my $class = class_of_update($search, $tag, $old, $new);
	return { tag => $tag, digest => $digest, version => version_text($new), class => $class, seen => $image->{seen},
		notes => $image->{notes}, verb => $class ne 'major' && is_patch($present_tag, $tag, $search->{database}) ? 'patch' : 'update' };
}

# Return the candidates, the highest first.
sub find_candidates {
	my ($search, %was_candidate) = @_;
	my $tag = $search->{access}{tag};
	my $old = parse_tag($tag);
	my (@candidates, %tries, %found);
	choose_scheme($search->{access});
	for my $new ($old ? newer_tags($tag, list_tags($search->{access})) : ()) {
		my $series = shared_numbers($old->{numbers}, $new->{numbers});
		my $is_wanted = $found{$series} ? $was_candidate{ $new->{tag} } && $found{$series} <= $EARLIER_MAX : $tries{$series}++ < $TRIES_MAX;
		for my $candidate ($is_wanted ? examine_tag($search, $new->{tag}) : ()) {
			push @candidates, $candidate;
			$found{$series}++;
		}
	}
	push @candidates, examine_tag($search, $tag);
	die "it does not have the tag $tag\n" if $search->{is_gone} && !@candidates;
	return \@candidates;
}

# Return the new text of an image's file in $STATE: the answer for the check, $SEPARATOR, and the examined digests.
# The texts are those of its present file, and of all files of its repository. After a failure, the old candidates stay.
sub search_registry {
	my ($access, $running, @texts) = @_;
	my @files  = map { eval { from_json('[' . s/$SEPARATOR/,/r . ']') } // [] } @texts;
	my $search = { access => $access, running => $running, examined => {}, known => { map { %{ $_->[1] // {} } } @files },
		database => database_numbers($access, $running) };
	$search->{version} = version_of($search, $access->{tag}, labelled_version($running->{Config}{Labels} // {}));
	my $candidates = eval {
		die "$RATE_LIMITED\n" if $access->{is_limited};
		find_candidates($search, map { ($_->{tag} => 1) } map { @{ $_->[0]{candidates} // [] } } @files);
	};
	if (!$candidates) {
		my $error = $@ =~ / line \d+/ ? 'its answer is not understood' : $@ =~ s/\n//r;
		return join $SEPARATOR, map { to_json($_) }
			{ %{ $files[0][0] // {} }, error => $error }, { %{ $files[0][1] // {} }, %{ $search->{examined} } };
	}
	my $version = version_text($search->{version} // parse_tag($access->{tag}));
	return join $SEPARATOR, map { to_json($_) }
		{ asked => $now, candidates => $candidates, database => $search->{database} || undef, version => $version }, $search->{examined};
}
