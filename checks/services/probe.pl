#!/usr/bin/perl
# The probes, for both the host and the bastion. They need only perl-base, and openssl for TLS.
#
# A probe gets a service: {url, address, source, contains}. It connects to the address, and takes the protocol,
# port, site name and path from the URL. It returns {result, text, ms, flaws}. The result is "answered",
# "error" or "unreachable". A flaw, such as the status 404, is an error only if it is not in the reference.
# For a site with TLS, it also returns {starts, ends, issuer} of the certificate. If a proxy may have answered by itself,
# "indirect" is "login", or "tls" for a redirect to https.
use strict;

my ($AF_INET, $TCP, $UDP) = (2, 6, 17);
my ($CONNECT_SECONDS, $PROBE_SECONDS) = (3, 8);
my $SERVICES_MAX = 150;
my $BODY_MAX = 262144;
my $REDIRECTS_MAX = 6;
my $OWN_NAMES_MAX = 3;
my $NEEDS_TLS = 'the port needs TLS';

# The time that the current probe has waited for answers. A process runs one probe at a time.
my $waited = 0;
# The sites that a probe may follow a redirect to: SCHEME://NAME:PORT => the address to connect to.
my %address_of_site;
# The IPv4 address that the current probe connects from, if it matters.
my $source;
# True if the current probe goes to a container's own address, and so does what a proxy would.
my $is_inside;
# The first certificate that the current probe has seen. A later one may be that of a redirect's target.
my $certificate;

# Split a URL, or return undef. Its parts end up in requests, so only plain characters are allowed.
sub parse_url {
	my ($scheme, $name, $port, $path) =
		$_[0] =~ m{^([a-z]+)://(\w[\w.-]{0,252})(?::([1-9]\d{0,4}))?(/[\w./~%+=&?:,;@!-]{0,1000})?\z}a or return undef;
	my $usual_port = $scheme eq 'https' ? 443 : 80;
	$port ||= $usual_port;
	return undef if $port > 65535;
	return {
		scheme => $scheme, name => $name, port => $port, path => $path || '/',
		authority => $port == $usual_port ? $name : "$name:$port",
		site => lc "$scheme://$name:$port",
	};
}

sub is_loopback { $_[0] =~ /^(localhost$|(::ffff:)?127\.[\d.]+$|::1$)/ }

# Printers print whatever they get, and SSH, mail, MySQL and SIP servers ban clients that talk nonsense.
sub is_forbidden_port { grep { $_ == $_[0] } 22, 25, 465, 515, 587, 3306, 5060, 5061, 9100 .. 9107 }

# ---- Records: flat JSON objects of texts, one on each line

sub format_record {
	my ($record) = @_;
	my @keys = grep { length $record->{$_} } sort keys %$record;
	return '{' . join(',', map { qq("$_":") . ($record->{$_} =~ s/["\\]|[^ -~]/?/gr) . '"' } @keys) . "}\n";
}

sub parse_record { return {$_[0] =~ /"(\w+)":"([^"]*)"/g} }

# Read the reference into a map from each service's name to {normal, reach}.
sub parse_reference { return {map { /^([^\s#{]\S*) (\S+) (\S+)/ ? ($1 => {normal => $2, reach => $3}) : () } @_} }

# ---- Connections

# Return the four bytes of an IPv4 address in its usual spelling, or else undef.
sub ipv4_bytes {
	my $bytes = pack 'C4', split /\./, $_[0];
	return sprintf('%vd', $bytes) eq $_[0] ? $bytes : undef;
}

# Return a struct sockaddr, or undef. Loading the module Socket costs more than a probe, and IPv4 can do without it.
sub socket_address {
	my ($address, $port) = @_;
	my $bytes = ipv4_bytes($address);
	return pack 'S n a4 x8', $AF_INET, $port, $bytes if defined $bytes;
	require Socket;
	my (undef, $peer) = Socket::getaddrinfo($address, $port, {socktype => Socket::SOCK_STREAM()});
	return $peer && $peer->{addr};
}

sub connect_to {
	my ($address, $port, $protocol) = @_;
	my $peer = socket_address($address, $port) or die {result => 'unreachable', text => "cannot resolve $address"};
	local $SIG{ALRM} = sub { die {result => 'unreachable', text => 'connection timed out'} };
	my $seconds_left = alarm $CONNECT_SECONDS;
	my ($family, $socket) = unpack 'S', $peer;
	# SOCK_STREAM and SOCK_DGRAM are 1 and 2, but the other way round on MIPS. Linux takes only the one that fits the protocol.
	socket($socket, $family, 1, $protocol) or socket($socket, $family, 2, $protocol);
	bind($socket, socket_address($source, 0)) if $source;
	connect($socket, $peer) or die {result => 'unreachable', text => lcfirst "$!"};
	alarm $seconds_left;
	return $socket;
}

# Return the next bytes, or "" at the end or after that many seconds.
sub receive {
	my ($socket, $seconds) = @_;
	my ($readable, $bytes) = ('', '');
	$seconds ||= 2 * $PROBE_SECONDS;
	vec($readable, fileno $socket, 1) = 1;
	my ($ready, $left) = select($readable, undef, undef, $seconds);
	$waited += $seconds - $left;
	sysread($socket, $bytes, 16384) if $ready > 0;
	return $bytes;
}

# Start openssl, and return a socket that is its input and output. It first prints a report of the handshake.
sub connect_with_tls {
	my ($address, $url, @options) = @_;
	push @options, '-bind', "$source:0" if $source && $address !~ /:/;
	push @options, '-servername', $url->{name} if $url->{name} !~ /^[\d.]+$/;
	push @options, '-verify_hostname', $url->{name} if $url->{name} !~ /^(localhost|[\d.]+)$/;
	$address = "[$address]" if $address =~ /:/;
	require Socket;
	socketpair(my $ours, my $theirs, Socket::AF_UNIX(), Socket::SOCK_STREAM(), 0);
	return $ours if fork // die "cannot start openssl: $!\n";
	open(STDIN, '<&', $theirs);
	open(STDOUT, '>&', $theirs);
	open(STDERR, '>&', $theirs);
	alarm $PROBE_SECONDS + 1;
	# Loading the bundle of all root certificates costs ten times more than finding one in Debian's directory.
	push @options, '-no-CAfile' if -e '/etc/debian_version';
	exec 'openssl', 's_client', '-nocommands', '-connect', "$address:$url->{port}", @options;
	exit 127;
}

sub can_use_tls { -x '/usr/bin/openssl' }

# Read the first certificate of the chain in openssl's report. Before version 3, the report has no dates.
sub parse_certificate {
	my ($issuer, $starts, $ends) = $_[0] =~ /^ 0 s:.*\n +i:(.*)\n.*\n +v:NotBefore: (.{24}); NotAfter: (.{24})$/m or return {};
	my ($name) = map { $issuer =~ /\b$_ ?= ?"?([^,"]{1,64})/ } 'CN', 'O';
	return {starts => $starts, ends => $ends, issuer => $name};
}

# Return the flaws of the certificate. The numbers are the X509_V_ERR codes of OpenSSL.
sub judge_handshake {
	my ($report) = @_;
	my %errors = map { $_ => 1 } $report =~ /^verify error:num=(\d+)/mg;
	die "the TLS handshake failed\n" unless $report =~ /^depth=/m;
	$certificate ||= parse_certificate($report);
	die "the certificate has expired\n" if $errors{10};
	die "the certificate is not valid yet\n" if $errors{9};
	return (delete $errors{62} ? 'wrong-name' : (), %errors ? 'untrusted' : ());
}

# ---- Protocols

# Return {status, location, type, size, body, is_empty, is_whole, flaws}. Once the body has the text $wanted, the rest
# is awaited only for a moment, or for $seconds.
sub http_get {
	my ($address, $url, $wanted, $seconds) = @_;
	my $has_tls = $url->{scheme} eq 'https';
	my $socket = connect_to($address, $url->{port}, $TCP);
	if ($has_tls) {
		close $socket;
		$socket = connect_with_tls($address, $url, '-ign_eof');
	}
	syswrite $socket, "GET $url->{path} HTTP/1.1\r\nHost: "
		. ($is_inside ? "$url->{name}\r\nX-Forwarded-Proto: https\r\n" : "$url->{authority}\r\n")
		. "User-Agent: opsdeck\r\nAccept: */*\r\nConnection: close\r\n\r\n";

	my ($all, $status, $head, $body, $wait_until) = ('');
	while (length $all < $BODY_MAX) {
		# Let the server finish, since many log a broken pipe, but do not wait for an endless stream.
		last if $wait_until && $waited >= $wait_until;
		my $bytes = receive($socket, $wait_until && $wait_until - $waited);
		last unless length $bytes;
		$all .= $bytes;
		($status, $head, $body) = $all =~ m{^HTTP/1\.[01] ([2-5]\d\d)(*COMMIT)(.*?)\r?\n\r?\n(.*)}ms;
		$body =~ s/(\A|\r\n)[[:xdigit:]]+\r\n//g if $head =~ /^Transfer-Encoding: *chunked/mi;
		$wait_until ||= $waited + ($seconds || 0.2) if $status && index($body, $wanted) >= 0;
	}
	my @flaws = $has_tls && !$is_inside ? judge_handshake($all =~ s{^HTTP/.*}{}msr) : ();
	die "the connection was closed without an HTTP answer" . (!$has_tls && $all =~ /^[^\x15]/ ? ', after other data' : '') . "\n" unless $status;
	# The body may have been read only in part, so rely on the length that the server states.
	my $is_empty = $head =~ /^Content-Length: *0\r?$/mi || $all =~ /^Transfer-Encoding: *chunked\r\n(*COMMIT)(?:[^\r]+\r\n)*\r\n0\r\n/mi;
	my $is_whole = length $all < $BODY_MAX && $waited < $wait_until - 0.01;
	my ($size) = ($head =~ /^Content-Length: *(\d{1,9})\r?$/mi, $is_whole ? length $body : ());
	return {url => $url, status => $status, location => ($head =~ /^Location: *([^\s#]+)/mi)[0] // '',
		type => lc(($head =~ m{^Content-Type: *([\w/.+-]{1,60})}mi)[0]), size => $size,
		body => $body, is_empty => $is_empty, is_whole => $is_whole, flaws => \@flaws};
}

sub redirect_target {
	my ($url, $answer) = @_;
	my $location = $answer->{location};
	return undef unless $answer->{status} =~ /^3/ && length $location;
	return parse_url($location) if $location =~ /^https?:/;
	return undef if $location =~ m{^(//|\.|\?|\w+:)};
	return parse_url($url->{site} . ($location =~ m{^/} ? '' : $url->{path} =~ s{[^/]*(\?.*)?$}{}r) . $location);
}

# Request the URL, and follow redirects as long as they lead to sites of the same host.
sub http_follow {
	my ($service, $url) = @_;
	my %addresses = (%address_of_site, $url->{site} => $service->{address});
	$addresses{lc "https://$url->{name}:443"} ||= $service->{address} if $service->{external};
	my $answer;
	for my $redirects (0 .. $REDIRECTS_MAX) {
		$answer = http_get($addresses{$url->{site}}, $url, $service->{contains});
		my $next = redirect_target($url, $answer) or return $answer;
		if ($is_inside) {
			return $answer if $next->{name} ne $url->{name} || $next->{path} eq $url->{path};
			$next = {%$url, path => $next->{path}};
		}
		if (!$addresses{$next->{site}}) {
			last if $next->{name} eq $url->{name} && $service->{name} =~ m{://} && !$service->{declared};
			return $answer;
		}
		# The site with TLS has a probe of its own.
		my $adds_tls = $url->{scheme} eq 'http' && $next->{scheme} eq 'https';
		if ($adds_tls && (!can_use_tls() || !($redirects || $service->{declared}))) {
			$service->{indirect} = 'tls';
			return $answer;
		}
		$service->{indirect} = 'login' if $next->{name} ne $url->{name};
		$url = $next;
	}
	die "HTTP $answer->{status}, but it redirects in a loop\n" if $service->{declared};
	push @{$answer->{flaws}}, 'bad-redirect';
	return $answer;
}

# What a broken site often shows with the status 200.
my %WRONG_PAGES = (
	listing => qr{<title>Index of /},
	'php-source' => qr{\A\s*<\?php},
	'default-page' => qr{<title>(Welcome to nginx!|Apache2 \w+ Default Page|Caddy works!)},
);

# Return the flaws of a site's page. Also fetch its first script or style sheet, if the same site has that.
sub judge_page {
	my ($service, $answer) = @_;
	return if $answer->{status} != 200 || $service->{declared} || $service->{name} !~ m{://};
	return 'empty' if $answer->{is_empty};
	my $page = substr($answer->{body}, 0, 16384) =~ s/<!--.*?(-->|\z)//gsr;
	my ($path) = $page =~ m{(?:src|href)=["']?(/\w[\w./-]{0,200}\.(?:js|css))["' >?]};
	my $site = $answer->{url}{site};
	my $asset = $path && http_get($address_of_site{$site} || $service->{address}, parse_url($site . $path));
	return ((grep { $page =~ $WRONG_PAGES{$_} } sort keys %WRONG_PAGES),
		$asset && $asset->{status} =~ /^(403|404|500|502)$/ ? 'missing-asset' : ());
}

sub asks_for_tls { $_[0]{status} == 400 && $_[0]{body} =~ /\b(HTTPS|TLS|SSL)\b/ }

# Change the URL to https if the port asks for that, or hangs up.
sub follow_any_scheme {
	my ($service, $url) = @_;
	my $answer = eval { http_follow($service, $url) };
	if (can_use_tls() && ($answer ? asks_for_tls($answer) : $@ =~ /^the connection was closed without an HTTP answer$/)) {
		%$url = %{parse_url($service->{url} =~ s/^http:/https:/r)};
		$service->{over_tls} = 1;
		return http_follow($service, $url);
	}
	return $answer // die $@;
}

sub probe_http {
	my ($service, $url) = @_;
	my $answer = $service->{any_scheme} ? follow_any_scheme($service, $url) : http_follow($service, $url);
	# nginx also answers 503 if our other probes have used up its rate limit.
	if ($answer->{status} == 503) {
		select(undef, undef, undef, 1 + rand 4);
		$answer = http_follow($service, $url);
	}
	my $status = $answer->{status};
	$service->{indirect} ||= 'login' if $status =~ /^(3..|40[13])$/;
	# Such an answer says nothing about the application behind the port.
	return ($NEEDS_TLS, 400) if $service->{guess} && $url->{scheme} eq 'http' && asks_for_tls($answer);
	# A server that takes only POST requests may answer so. It is a failure only if the answer used to be another.
	return ('HTTP 501', 501, @{$answer->{flaws}}) if $status == 501 && !$service->{declared};
	die "HTTP $status: this URL takes no GET request; replace it by a health page, or remove it\n"
		if $service->{declared} && $status =~ /^(405|501)$/;
	die "HTTP $status\n" if $status >= ($service->{declared} ? 400 : 500) && $status != 401;
	die "HTTP $status, but without the expected text\n" if index($answer->{body}, $service->{contains}) < 0;
	return ("HTTP $status", (grep { $_ >= 400 && $_ != 401 && $_ != 429 } $status), @{$answer->{flaws}},
		judge_page($service, $answer));
}

sub probe_connection {
	my ($service, $url) = @_;
	close connect_to($service->{address}, $url->{port}, $TCP);
	return 'accepts connections' unless $url->{scheme} eq 'https' && can_use_tls();
	my ($socket, $report) = (connect_with_tls($service->{address}, $url), '');
	shutdown $socket, 1;
	while (length $report < $BODY_MAX && length(my $bytes = receive($socket))) {
		$report .= $bytes;
	}
	return ('accepts TLS connections', judge_handshake($report));
}

# Ask for an A record, and return {code, answers}, which are RCODE and ANCOUNT of RFC 1035, or undef.
sub dns_query {
	my ($service, $url, @labels) = @_;
	my $socket = connect_to($service->{address}, $url->{port}, $UDP);
	for (1, 2) {
		syswrite $socket, pack('n6 (C/a)*', rand 65536, 0x0100, 1, 0, 0, 0, @labels, '') . pack('nn', 1, 1);
		my $reply = receive($socket, 1.5);
		return {code => unpack('x3 C', $reply) & 15, answers => unpack('x6 n', $reply)} if length $reply >= 12;
	}
	return undef;
}

sub dns_reply { dns_query(@_) // die {result => 'unreachable', text => 'no answer to a DNS query'} }

# The path of the URL has names that the server is configured to know. One answer is enough, since the
# server may not have read the latest edit yet.
sub probe_own_names {
	my ($service, $url) = @_;
	my @names = $url->{path} =~ m{[^/]+}g;
	for my $name (splice @names, 0, $OWN_NAMES_MAX) {
		return "resolves $name" if dns_reply($service, $url, $name =~ /[\w-]{1,63}/g)->{answers};
	}
	return ('answers DNS queries', 'no-records');
}

sub probe_dns {
	return probe_own_names(@_) if $_[1]{path} ne '/';
	my $reply = dns_query(@_, 'example', 'com');
	return 'resolves names' if $reply && ($reply->{code} == 0 || $reply->{code} == 3);
	$waited = 0;
	return ('answers DNS queries', 'no-recursion', dns_reply(@_, 'localhost')->{code} == 5 ? 'refused' : ());
}

# Send a startup message, and leave when the server asks for a password. PostgreSQL does not log that.
sub probe_postgresql {
	my ($service, $url) = @_;
	my $socket = connect_to($service->{address}, $url->{port}, $TCP);
	my $startup = pack('nn (Z*)*', 3, 0, user => 'postgres', application_name => 'opsdeck', '');
	syswrite $socket, pack('N', 4 + length $startup) . $startup;
	my $reply = receive($socket);
	die "the connection was closed without an answer\n" unless $reply =~ /^[RE]/;
	# The error classes 53, 57 and 58 mean a lack of resources, a shutdown or recovery, and a system error.
	die "$1\n" if $reply =~ /\0C5[378]...\0M([^\0]{1,100})/;
	syswrite $socket, "X\0\0\0\4" if $reply =~ /^R\0\0\0\x08\0\0\0\0/;
	return ('accepts clients', $reply =~ /^E/ ? 'refused' : ());
}

sub probe_redis {
	my ($service, $url) = @_;
	my $socket = connect_to($service->{address}, $url->{port}, $TCP);
	syswrite $socket, "PING\r\n";
	my $reply = receive($socket);
	return 'answers PING' if $reply =~ /^(\+PONG|-NOAUTH|-NOPERM)/;
	return ('answers PING', 'refused') if $reply =~ /^-DENIED/;
	die $reply =~ /^-([^\r]{1,100})/ ? "$1\n" : "the connection was closed without an answer\n";
}

my %PROBES = (http => \&probe_http, https => \&probe_http, dns => \&probe_dns,
	postgresql => \&probe_postgresql, redis => \&probe_redis);

# ---- Running the probes

sub probe {
	my ($service) = @_;
	my $url = parse_url($service->{url});
	my $function = $service->{connect_only} ? \&probe_connection : $PROBES{$url->{scheme}};
	$SIG{PIPE} = 'IGNORE';
	$SIG{ALRM} = sub { die "no answer within $PROBE_SECONDS s\n" };
	($waited, $source, $is_inside, $certificate) = (0, @$service{'source', 'inside'}, undef);
	alarm $PROBE_SECONDS;
	my ($text, @flaws) = eval { $function->($service, $url) };
	alarm 0;
	my %certificate = $url->{scheme} eq 'https' && $certificate ? %$certificate : ();
	return ref $@ ? $@ : {%certificate, result => 'error', text => $@ =~ s/\n//r} unless $text;
	return {%certificate, %$service{'indirect', 'over_tls'}, result => 'answered', text => $text, flaws => join(',', @flaws), ms => int(1000 * $waited + 1)};
}

sub may_probe {
	my ($service) = @_;
	my $url = parse_url($service->{url});
	return $url && $PROBES{$url->{scheme}} && ($service->{declared} || $service->{greeting} || !is_forbidden_port($url->{port}));
}

sub allow_redirects_to {
	for my $service (grep { may_probe($_) && !$_->{external} } @_) {
		$address_of_site{parse_url($service->{url})->{site}} = $service->{address} if $service->{name} =~ m{://};
	}
}

# Start a process that probes the first service, and the next one for each byte that it gets. It prints a record for each.
sub start_prober {
	my @services = @_;
	pipe(my $orders, my $to_prober) or die "cannot start a probe: $!\n";
	my $pid = open(my $from_prober, '-|') // die "cannot start a probe: $!\n";
	return {pid => $pid, orders => $to_prober, results => $from_prober} if $pid;
	close $to_prober;
	for my $service (@services) {
		syswrite STDOUT, format_record(probe($service));
		sysread($orders, my $order, 1) or last;
	}
	kill KILL => $$;    # Perl's own cleanup would cost more than a probe
}

# Add the result of its probe to each service. The probes run in turn, but none waits for a slow one.
# A new process costs more than most probes, so one is started only while the others are busy.
sub probe_all {
	my @services = grep { may_probe($_) } @_;
	my (@running, $prober);
	for my $n (0 .. $#services) {
		local $SIG{PIPE} = 'IGNORE';
		$prober = start_prober(@services[$n .. $#services]) unless $prober && syswrite $prober->{orders}, '.';
		my $line = receive($prober->{results}, 0.05);
		push @running, [$services[$n], $prober, $line];
		undef $prober unless $line;
	}
	for (@running) {
		my ($service, $pipe, $line) = ($_->[0], $_->[1]{results}, $_->[2]);
		%$service = (%$service, result => 'error', text => 'the probe did not finish', %{parse_record($line || receive($pipe))});
	}
	kill KILL => map { $_->[1]{pid} } @running;
}

# Turn an entry of the param urls, "URL [EXPECTED TEXT]", into a service.
sub declared_service {
	my ($text, $contains) = split ' ', $_[0], 2;
	my $url = parse_url($text);
	die "the param urls in fleet.yml needs entries like https://example.org/health, without a password\n"
		unless $url && $url->{scheme} =~ /^https?$/;
	my $name = "$url->{scheme}://$url->{authority}$url->{path}";
	return {name => $name, url => $name, contains => $contains, declared => 1};
}
