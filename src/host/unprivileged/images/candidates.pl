
# ---- the candidates for an update of one image ----
#
# The check chooses among them, since it has the minimum age and the versions to skip. So they are the
# highest tag of each series up to the next major version, a new digest behind the present tag, and those found
# on earlier days.

my $TRIES_MAX   = 3;    # tags of one series that are examined
my $EARLIER_MAX = 8;
my $MAJOR_MAX   = 99;    # a higher first number is a date or counts builds; as in judge/updates/images.c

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

# The images of these databases name their major version in a variable. Their label may have that of an extension.
# Redis is also built into applications, where its version says nothing about their other data.
sub database_series {
	my ($name, $config) = @_;
	my $own = $name->{path} =~ m{(?:^|/)(redis|valkey)\z} ? uc $1 : '(?!)';
	return (map { /^(?|(?:PG|MARIADB|MYSQL|MONGO)_MAJOR=(\d{1,4}(?:\.\d{1,4})?)\z|${own}_VERSION=(\d{1,4})\.)/ } @{ $config->{Env} // [] })[0] // '';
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
	return $search->{examined}{$digest} //= defined $known->{ $search->{series} ? 'series' : 'content' } ? $known : do {
		my ($id, $configuration) = get_configuration($search->{access}, $digest, $search->{running});
		my $labels = $configuration->{config}{Labels} // {};
		+{ id => $id, seen => $known->{seen} // $now, built => build_time($configuration->{created}),
			content => content_of($configuration->{created}, $configuration->{rootfs}{diff_ids}),
			label => labelled_version($labels), series => database_series($search->{access}, $configuration->{config}), notes => release_notes($labels) };
	};
}

# Return the version that a tag promises, or else that of the database or the label. In "ubuntu-22.04", the number is
# not the program's.
sub version_of {
	my ($search, $tag, $label, $series) = @_;
	my $parsed = parse_tag($tag);
	return $parsed if $parsed && !$parsed->{prefix} && @{ $parsed->{numbers} } >= $search->{database};
	return parse_tag($search->{series} && $series || $label);
}

sub version_text { return $_[0] && join '.', @{ $_[0]{numbers} } }

sub class_of_update {
	my ($search, $tag, $old, $new) = @_;
	return 'major' if !$old || !$new || shared_numbers($old->{numbers}, $new->{numbers}) < ($search->{database} || 1);
	return $tag eq $search->{access}{tag} ? 'digest' : class_of_change($old, $new);
}

# Return the candidate for a tag's digest, or nothing if that image is no update.
sub examine_digest {
	my ($search, $tag, $digest) = @_;
	my ($running, $present_tag) = ($search->{running}, $search->{access}{tag});
	my $is_same_tag = $tag eq $present_tag;
	return if $is_same_tag && any {/\Q$digest\E\z/} $running->{Id}, @{ $running->{RepoDigests} };
	my $image = describe_digest($search, $digest);
	my $built = build_time($running->{Created});
	my $layers = $running->{RootFS}{Layers};
	my $is_same_image = $layers && $image->{content} eq content_of($running->{Created}, $layers);
	return if !$image->{id} || $is_same_tag && ($image->{id} eq $running->{Id} || $is_same_image);
	# A build time in the future would hide every update.
	return if $built && $built <= $now && $image->{built} && $image->{built} < $built;
	my ($old, $new) = $is_same_tag ? ($search->{version}, version_of($search, $tag, @$image{qw(label series)}))
		: map { parse_tag($_) } $present_tag, $tag;
	return if $is_same_tag && $old && $new && compare_versions($new, $old) < 0;
	my $is_other_series = $search->{series} && $image->{series} && $search->{series} ne $image->{series};
	my $class = $is_other_series ? 'major' : class_of_update($search, $tag, $old, $new);
	# A digest without a tag may be that of another variant than "latest", so the operator must choose the update.
	return { tag => $tag, digest => $digest, version => version_text($new), class => 'major', seen => $image->{seen},
		notes => $image->{notes}, verb => 'update', same_series => $class ne 'major' || undef } if $search->{access}{untagged};
	return { tag => $tag, digest => $digest, version => version_text($new), class => $class, seen => $image->{seen},
		notes => $image->{notes}, verb => $class ne 'major' && is_patch($present_tag, $tag, $search->{database}) ? 'patch' : 'update' };
}

# Of a long list of earlier candidates, keep the newest, and the oldest, which is the first to have waited long enough.
sub thin_out { return @_ > $EARLIER_MAX ? @_[ 0 .. $EARLIER_MAX - 2, -1 ] : @_ }

# Return the candidate for a tag, followed by those that it had before and that the registry still has.
sub examine_tag {
	my ($search, $tag) = @_;
	my $digest = digest_of($search->{access}, $tag);
	$search->{present} = $digest if $tag eq $search->{access}{tag};
	my ($present) = $digest ? examine_digest($search, $tag, $digest) : () or return;
	my @earlier = grep { $_->{tag} eq $tag && $_->{digest} ne $digest && $_->{seen} < $present->{seen} } @{ $search->{earlier} };
	# The runner takes a patch only with the digest that its tag has now.
	return $present, map { +{ %$_, replaced => 1, verb => 'update' } } map { examine_digest($search, $tag, $_) }
		grep { digest_of($search->{access}, $_) } map { $_->{digest} } thin_out(@earlier);
}

# Return the candidates for the best of some parsed tags, which begin with the highest, and for those below it that were candidates before.
sub examine_series {
	my ($search, @parsed) = @_;
	my @tags = map { $_->{tag} } @parsed;
	for (1 .. $TRIES_MAX) {
		my @found = examine_tag($search, shift(@tags) // last) or next;
		return @found, map { examine_tag($search, $_) } thin_out(grep { $search->{was_candidate}{$_} } @tags);
	}
	return;
}

# Return the candidates among the tags of a repository, the highest first.
sub examine_newer {
	my ($search, $old, @tags) = @_;
	my (%majors, %others, @candidates);
	for my $new (newer_tags($old->{tag}, @tags)) {
		my $shared = shared_numbers($old->{numbers}, $new->{numbers});
		my $major  = $old->{numbers}[0] > $MAJOR_MAX ? 0 : $new->{numbers}[0] + 0;
		push @{ $others{$shared} }, $new if $shared;
		push @{ $majors{$major} },  $new if !$shared;
	}
	# A dump of PostgreSQL can leave out major versions. Other programs go to the next one.
	my $is_postgres = any {/^PG_MAJOR=/} @{ $search->{running}{Config}{Env} // [] };
	my $tries       = 0;
	for my $major (sort { $a <=> $b } keys %majors) {
		unshift @candidates, examine_series($search, @{ $majors{$major} });
		last if ++$tries == ($is_postgres ? $EARLIER_MAX : $TRIES_MAX) || @candidates && !$is_postgres;
	}
	push @candidates, examine_series($search, @{ $others{$_} }) for sort { $a <=> $b } keys %others;
	return @candidates if %majors || %others;
	return map { +{ %$_, unlike => 1 } } grep {defined} (examine_series($search, unlike_tags($old->{tag}, @tags)))[0];
}

# Return the candidates, the highest first. Without the list of tags, examine those that are known, and note the error.
sub find_candidates {
	my ($search) = @_;
	my $tag = $search->{access}{tag};
	my $old = parse_tag($tag);
	my $is_wanted = sub { my $new = parse_tag($_[0]); $new && compare_numbers($new, $old) >= 0 };
	choose_scheme($search->{access});
	my $tags = $old ? eval { [ list_tags($search->{access}, $is_wanted) ] } : [];
	$search->{error} = $@ if !$tags;
	my @candidates = ($old ? examine_newer($search, $old, $tags ? @$tags : sort keys %{ $search->{was_candidate} }) : (), examine_tag($search, $tag));
	$search->{error} //= "it does not have the tag $tag\n" if !$search->{present} && !@candidates && !$search->{access}{untagged};
	return \@candidates;
}

# Return the new text of an image's file in $STATE. It has three parts with $SEPARATOR between them: the answer for the check, the
# examined digests, and the rest of a long list of tags. The texts are those of its present file, and of all files of its repository.
# After a failure, the old candidates stay. With $access->{failure}, nothing is asked.
sub search_registry {
	my ($access, $running, @texts) = @_;
	my @files  = map { eval { from_json('[' . s/$SEPARATOR/,/gr . ']') } // [] } @texts;
	my ($before, $examined_before, $rest) = map { $_ // {} } @{ $files[0] }[ 0 .. 2 ];
	my $search = { access => $access, running => $running, examined => {}, known => { map { %{ $_->[1] // {} } } @files },
		database => database_numbers($access, $running), earlier => $before->{candidates} // [],
		was_candidate => { map { ($_->{tag} => 1) } map { @{ $_->[0]{candidates} // [] } } @files } };
	$access->{unread}  = $rest->{unread};
	$search->{series}  = $search->{database} && database_series($access, $running->{Config});
	$search->{version} = version_of($search, $access->{tag}, labelled_version($running->{Config}{Labels} // {}), $search->{series});
	my $candidates = eval { $access->{failure} ? die "$access->{failure}\n" : find_candidates($search) };
	my $error      = $candidates ? $search->{error} : $@;
	my $is_ordered = $access->{untagged} ? ($search->{present} // '') eq $access->{pin} : $access->{tag} !~ /\d/ || parse_tag($access->{tag});
	my %answer     = (asked => $now, candidates => $candidates // $before->{candidates}, database => $search->{database} || undef,
		version   => version_text($search->{version} // parse_tag($access->{tag})),
		unordered => $is_ordered ? undef : 1);
	if ($error) {
		%answer = (%answer, asked => $before->{asked}, failing => $before->{failing} // $now,
			error => $error =~ / line \d+/ ? 'its answer is not understood' : $error =~ s/\n//r);
	}
	return join $SEPARATOR, map { to_json($_) }
		\%answer, { %{ $error ? $examined_before : {} }, %{ $search->{examined} } }, { unread => $access->{unread} };
}
