
# ---- asking a registry ----
#
# These functions die with a sentence for the operator.

my $LIST_SECONDS   = 480;
my $TAGS_MAX       = 100_000;
my $MANIFEST_TYPES = join ', ', map {"application/vnd.$_+json"}
	qw(oci.image.index.v1 oci.image.manifest.v1 docker.distribution.manifest.list.v2 docker.distribution.manifest.v2);

# These registries have their logins tested at another host.
my %LOGIN_SERVER = ('docker.io' => 'https://auth.docker.io', 'registry.gitlab.com' => 'https://gitlab.com');

my %authorization_of;

sub is_in_network {
	my ($address, $network) = map { /^(\d+)\.(\d+)\.(\d+)\.(\d+)(?:[:\/]\d+)?\z/ ? unpack 'B*', pack 'C*', $1, $2, $3, $4 : '' } @_;
	return $address && $network && index($address, substr $network, 0, $_[1] =~ s{.*/}{}r) == 0;
}

# Tell whether Docker's settings do without TLS for the host and port of a URL.
sub is_insecure {
	my $server = origin_of($_[0]) =~ s{.*/}{}r;
	my $config = $docker_settings->{RegistryConfig};
	return !($config->{IndexConfigs}{$server}{Secure} // 1)
		|| any { is_in_network($server =~ s/^localhost\b/127.0.0.1/r, $_) } @{ $config->{InsecureRegistryCIDRs} // [] };
}

# Return a file without a name that has this text, and that curl inherits.
sub unnamed_file {
	local $^F = 1000;
	open my $file, '+>', undef or die "/tmp is not writable\n";
	(syswrite($file, $_[0]) // -1) == length $_[0] or die "/tmp is full\n";
	return $file;
}

# The pattern admits no user name, so that curl and we agree about the host.
sub origin_of {
	$_[0] =~ m{^(https?://[A-Za-z0-9.-]+(?::\d+)?)(?:[/?][!-~]*)?\z} or die "it refers to an invalid address\n";
	return $1;
}

sub host_of { return origin_of($_[0]) =~ s{.*/|:\d+\z}{}gr }

# Make one request. Return the headers by their names in small letters, with ":status" and ":body".
sub run_curl {
	my ($access, $method, $url, $authorization) = @_;
	# Docker calls all of 127.0.0.0/8 insecure, but a registry must not send us to other services there.
	my $is_insecure = origin_of($url) eq $access->{origin} && is_insecure($url);
	die "it refers to an address without TLS\n" if $url =~ /^http:/ && !$is_insecure;
	# Every account can see the arguments of curl, so the headers are in a file.
	my @files = map { unnamed_file($_) }
		"Accept: $MANIFEST_TYPES, */*\n" . ($authorization ? "Authorization: $authorization\n" : ''), $access->{certificates};
	my ($headers, $certificates) = map { '/dev/fd/' . fileno $_ } @files;
	my $text = output_of(qw(curl -q --silent --globoff --suppress-connect-headers --connect-timeout 8 --header), "\@$headers",
		$method eq 'HEAD' ? '--head' : '--include',
		$is_insecure ? '--insecure' : $access->{certificates} ? ('--cacert', $certificates) : (), $url);
	my %failure = (6 => 'its name is not found', 7 => 'it refuses the connection', 28 => 'it does not answer', 35 => 'TLS fails',
		60 => 'its certificate is not trusted', 124 => 'it does not answer', 127 => $NO_CURL);
	die $failure{ $? >> 8 } // 'its answer is cut short', "\n" if $? || length $text > $BYTES_MAX;
	my ($head, $body) = split /\r\n\r\n/, $text, 2;
	my %reply = (':status' => $head =~ /^HTTP\S* (\d{3})/ ? $1 : 0, ':body' => $body);
	$reply{ lc $1 } = $2 while $head =~ /^([\w-]+): *([^\r\n]*)/mg;
	return \%reply;
}

# A login goes only to its registry's host, and only for a challenge that the registry itself has made.
sub login_for {
	my ($access, $challenger, $url) = @_;
	my $is_own = host_of($url) eq host_of($access->{origin}) || origin_of($url) eq ($LOGIN_SERVER{ $access->{registry} } // '');
	return $access->{login} && $is_own && $challenger eq $access->{origin} ? "Basic $access->{login}" : undef;
}

sub need_success {
	my ($reply) = @_;
	my $status = $reply->{':status'};
	die "$RATE_LIMITED\n" if $status == 429;
	die "it wants a login that root does not have: run `docker login` or `podman login`\n" if $status == 401 || $status == 403;
	die "it answers with HTTP $status\n" if $status != 200;
	return $reply;
}

# Return the Authorization header that answers a challenge.
sub answer_challenge {
	my ($access, $origin, $challenge) = @_;
	return login_for($access, $origin, $origin) if $challenge !~ /^Bearer /i;
	my %field = (realm => '', scope => "repository:$access->{path}:pull", $challenge =~ /\b(realm|service)="([^"]*)"/g);
	my $query = join '&', map { "$_=" . $field{$_} =~ s/([^\w.-])/sprintf '%%%02X', ord $1/ger } grep { $field{$_} } qw(service scope);
	my $url   = $field{realm} . ($field{realm} =~ /\?/ ? '&' : '?') . $query;
	my $grant = from_json(need_success(run_curl($access, 'GET', $url, login_for($access, $origin, $url)))->{':body'});
	return 'Bearer ' . ($grant->{token} // $grant->{access_token} // '') =~ tr/!-~//cdr;
}

sub absolute_url {
	my ($base, $url) = @_;
	return $url =~ m{^/} ? origin_of($base) . $url : $url;
}

# Like run_curl, but follow redirects and answer challenges. A token is valid only for the origin that asked for it.
sub request {
	my ($access, $method, $url) = @_;
	my %has_answered;
	for (1 .. 8) {
		my $origin = origin_of($url);
		my $reply  = run_curl($access, $method, $url, $authorization_of{$origin});
		if ($reply->{':status'} =~ /^30[12378]/) {
			$url = absolute_url($url, $reply->{location} // '');
		} elsif ($reply->{':status'} == 401 && !$has_answered{$origin}++) {
			$authorization_of{$origin} = answer_challenge($access, $origin, $reply->{'www-authenticate'} // '');
		} else {
			return { %$reply, ':url' => $url };
		}
	}
	die "it redirects too often\n";
}

# Like Docker, use plain HTTP for an insecure registry that has no TLS.
sub choose_scheme {
	my ($access) = @_;
	$access->{origin} =~ s/^https/http/ if is_insecure($access->{origin}) && !eval { run_curl($access, 'HEAD', "$access->{origin}/v2/") };
}

sub url_of { return "$_[0]{origin}/v2/$_[0]{path}/$_[1]" }

# Return the tags that $is_wanted accepts. If the list is too long for one run, leave {next, tags} in $access->{unread},
# from which the next run goes on.
sub list_tags {
	my ($access, $is_wanted) = @_;
	my $unread = delete $access->{unread};
	my ($url, @tags) = $unread ? ($unread->{next}, @{ $unread->{tags} }) : url_of($access, 'tags/list?n=1000');
	my %is_read;
	my $end = time + $LIST_SECONDS;
	while (!$is_read{$url}++ && @tags <= $TAGS_MAX) {
		my $reply = need_success(request($access, 'GET', $url));
		push @tags, grep { /^$TAG\z/ && $is_wanted->($_) } @{ from_json($reply->{':body'})->{tags} // die "it lists no tags\n" };
		my ($next) = ($reply->{link} // '') =~ /<([^<>]*)>[^,<]*rel="?next/ or return uniq @tags;
		$url = absolute_url($reply->{':url'}, $next);
		next if time < $end;
		$access->{unread} = { next => $url, tags => \@tags };
		die "its list of tags is long, and the host reads on in three hours\n";
	}
	die "its list of tags has no end\n";
}

# Return the digest behind a tag or digest, or undef if there is none. HEAD does not count as a pull.
sub digest_of {
	my ($access, $reference) = @_;
	my $reply = request($access, 'HEAD', url_of($access, "manifests/$reference"));
	my ($left, $quota) = map { ($reply->{"ratelimit-$_"} // '') =~ /^(\d+)/ ? $1 : 0 } qw(remaining limit);
	$access->{is_short_of_pulls} = $left < $quota / 2;
	return undef if $reply->{':status'} == 404;
	(need_success($reply)->{'docker-content-digest'} // '') =~ /^($DIGEST)\z/ or die "it names no digest\n";
	return $1;
}

sub get_document {
	my ($access, $type, $digest) = @_;
	($digest // '') =~ /^$DIGEST\z/ or die "it names an invalid digest\n";
	return from_json(need_success(request($access, 'GET', url_of($access, "$type/$digest")))->{':body'});
}

# Return the ID and the configuration of the image for the platform of the running one, or nothing.
sub get_configuration {
	my ($access, $digest, $running) = @_;
	# Docker Hub counts this as a pull, and all hosts behind one address share a quota. Leave half of it for updates.
	die "half of its quota of pulls is used, so the host asks again in three hours\n" if $access->{is_short_of_pulls};
	my $fits = sub {
		my $has_variant = $running->{Architecture} eq 'arm' && $running->{Variant} && $_[0]{variant};
		!any { ($_[0]{ lc $_ } // '') ne $running->{$_} } qw(Os Architecture), $has_variant ? 'Variant' : ();
	};
	my $manifest = get_document($access, 'manifests', $digest);
	if (@{ $manifest->{manifests} // [] }) {
		my $entry = first { $fits->($_->{platform}) } @{ $manifest->{manifests} } or return;
		$manifest = get_document($access, 'manifests', $entry->{digest});
	}
	# Docker runs neither the first format of manifests nor artifacts such as Helm charts.
	return if $manifest->{fsLayers} || ($manifest->{config}{mediaType} // 'image') !~ /image|octet-stream/;
	my $id = $manifest->{config}{digest} or die "its manifest names no image\n";
	my $configuration = get_document($access, 'blobs', $id);
	die "its image names no platform\n" unless $configuration->{os} && $configuration->{architecture};
	return $fits->($configuration) ? ($id, $configuration) : ();
}
