# Describes each site's front page, and what a browser would load with it, before and after a change. The server compares them.
#
# A GET request can lock or delete things. So no link is followed, unless the param pages lists it, and no request leaves
# the page's own origin. Ordinary sweeps fetch none of this.

my $PAGES_SECONDS = 15;    # counted from the start of the script, which has 20
my $FETCH_SECONDS = 6;
my $FETCHERS = 4;
my $FETCHER_BYTES_MAX = 60_000;
my %PARTS_MAX = (style => 12, script => 12, image => 24);

# The answers that this process has got, and the sites that have asked it to slow down.
my (%fetched, %is_busy);

# Request a URL, and follow redirects within its origin. Return the answer of http_get, or {failed}, or {} if time has run out.
sub fetch {
	my ($service, $url) = @_;
	my $seconds = $^T + $PAGES_SECONDS - time;
	return {} if $seconds < 1 || $is_busy{$url->{site}};
	($waited, $source, $is_inside) = (0, @$service{'source', 'inside'});
	local $SIG{PIPE} = 'IGNORE';
	local $SIG{ALRM} = sub { die "late\n" };
	alarm($seconds < $FETCH_SECONDS ? $seconds : $FETCH_SECONDS);
	my $answer = eval { get_within_origin($service, $url) };
	alarm 0;
	return ref $@ || $@ eq "late\n" ? {} : {failed => 1} unless $answer;
	$is_busy{$url->{site}} = 1 if $answer->{status} =~ /^(?:429|503)$/;
	return $answer;
}

sub get_within_origin {
	my ($service, $url) = @_;
	my $answer;
	for (0 .. $REDIRECTS_MAX) {
		$answer = http_get($service->{address}, $url, '', 2);
		last if $answer->{status} !~ /^3/;
		$url = within_origin($url, resolve_link($url, $answer->{location})) or last;
	}
	return $answer;
}

# Return $url if it has the origin of $page. A container names the address of its proxy, and is asked at its own.
sub within_origin {
	my ($page, $url) = @_;
	return if !$url;
	return {%$page, path => $url->{path}} if $url->{site} eq $page->{site} || $is_inside && $url->{authority} eq $page->{name};
	return;
}

# Turn the value of an attribute into a URL, as a browser would. Return nothing unless it is a plain one for HTTP.
sub resolve_link {
	my ($base, $link) = @_;
	$link = $link =~ s/&(?:amp|#0*(\d{2,3})|#x0*([2-7][\da-f]));/$1 ? chr $1 : $2 ? chr hex $2 : '&'/gier =~ s/#.*//sr =~ s/^\s+//r;
	$link =~ s/\s+\z// if length $link < 1000;
	$link =~ s{([^\w./~%+=&?:,;@!-])}{sprintf '%%%02X', ord $1}gae;
	return if !length $link || length $link > 1000;
	return parse_url("$base->{scheme}:$link") if $link =~ m{^//};
	return $link =~ /^https?:/ ? parse_url($link) : () if $link =~ /^[\w+.-]+:/;
	my $directory = $link =~ m{^/} ? '' : $base->{path} =~ s/\?.*//r;
	$directory =~ s{[^/]*$}{} if $link !~ /^\?/;
	my ($path, $query) = "$directory$link" =~ /^([^?]*)(.*)/;
	1 while $path =~ s{/\./}{/} || $path =~ s{(?:^|/[^/]+)/\.\./}{/};
	return parse_url($base->{site} . $path . $query);
}

# Return the HTML without comments, and without the content of elements that a browser does not show.
sub visible_html { $_[0] =~ s{<!--.*?(?:-->|\z)|(<(script|template|textarea|noscript)\b[^<>]*+>).*?(?:</\2|\z)}{$1}gsir }

# Return {tag, url, ATTRIBUTE...} for each element that names a URL.
sub find_links {
	my ($html, $base) = @_;
	my @links;
	# Read every tag, since the value of any attribute may look like one.
	while ($html =~ m{<([a-z][^\s/>]*+)((?:[^>=]++|=\s*+(?:"[^"]*+"|'[^']*+')?)*+)}gi) {
		my ($tag, $rest, %link) = (lc $1, $2);
		next if $tag !~ /^(?:a|base|img|link|script)\z/;
		$link{lc $1} //= $2 while $rest =~ /([\w:-]++)(?:\s*+=\s*+(?|"([^"]*)"|'([^']*)'|(\S+)))?/g;
		my $url = resolve_link($base, $link{$tag =~ /^(?:img|script)$/ ? 'src' : 'href'}) or next;
		$base = $url if $tag eq 'base';
		push @links, {%link, tag => $tag, url => $url};
	}
	return @links;
}

# Say what a browser loads this element as, if it does.
sub part_kind {
	my ($link) = @_;
	return 'style' if $link->{tag} eq 'link' && lc $link->{rel} eq 'stylesheet';
	return {script => 'script', img => 'image'}->{$link->{tag}};
}

sub answer_facts { %{$_[0]}{qw(status failed type size)} }

# Return the records of what a browser loads with the page. A query may hold a token, so only its checksum is told.
sub part_records {
	my ($service, $page, @links) = @_;
	my (%seen, %count, @records);
	for my $link (@links) {
		my $kind = part_kind($link) or next;
		my $url = within_origin($page, $link->{url}) or next;
		next if $seen{$url->{path}}++ || ++$count{$kind} > $PARTS_MAX{$kind};
		my ($path, $query) = $url->{path} =~ /^([^?]*)(.*)/;
		my $sum = 0;
		$sum = ($sum * 33 + $_) % 99_999_989 for unpack 'C*', $query;
		my $facts = $fetched{"$service->{address} $url->{site}$url->{path}"} ||= {answer_facts(fetch($service, $url))};
		push @records, {%$facts, kind => $kind, part => $path =~ s/^.+(.{100})$/...$1/r, query => $sum};
	}
	return @records;
}

sub page_records {
	my ($service, $url, $own_names) = @_;
	my $answer = fetch($service, $url);
	$service->{front} ||= $answer;
	my $page = {answer_facts($answer)};
	return $page if $answer->{status} != 200 || $answer->{type} !~ /html/;
	my $html = visible_html($answer->{body});
	my @links = find_links($html, $answer->{url});
	my ($title) = $html =~ /<title\b[^<>]*+>\s*+([^<]{0,100})/i;
	$page->{title} = join ' ', split ' ', $title;
	($page->{flaw}) = grep { $html =~ $WRONG_PAGES{$_} } sort keys %WRONG_PAGES;
	$page->{ending} = $answer->{body} =~ m{</html}i ? 'yes' : 'no' if $answer->{is_whole};
	$page->{styles} = grep { part_kind($_) eq 'style' && $own_names->{lc $_->{url}{name}} } @links;
	return ($page, part_records($service, $answer->{url}, @links));
}

# Return the records of a service's front page and of its listed pages, as one text for each page.
sub describe_site {
	my ($service, $own_names, @paths) = @_;
	my ($front, %seen, @texts) = parse_url($service->{url});
	for my $url (grep { $_ && !$seen{$_->{path}}++ } $front, map { parse_url($front->{site} . $_) } grep { m{^/} } @paths) {
		push @texts, join '', map { format_record({%$_, of => $service->{name}, page => $url->{path}}) } page_records($service, $url, $own_names);
	}
	return @texts;
}

# True if the service has a page that this host can fetch. A site with TLS may have had no probe here.
sub has_pages {
	my ($service) = @_;
	return $service->{url} =~ /^http/ && may_probe($service) && ($service->{result} ? $service->{text} eq 'HTTP 200' : can_use_tls());
}

# Each entry of the param pages is the name of a service, and its paths.
sub listed_pages {
	my %paths;
	for my $entry (@_) {
		my ($name, @paths) = split ' ', $entry;
		push @{$paths{$name}}, @paths;
	}
	return \%paths;
}

# Call the function in another process, and return a pipe with its result.
sub start_fetcher {
	my ($function) = @_;
	my $pid = open(my $pipe, '-|') // die "cannot start a probe: $!\n";
	return $pipe if $pid;
	syswrite STDOUT, $function->();
	return kill KILL => $$;
}

sub describe_sites {
	my ($listed, $own_names, @sites) = @_;
	my $all = '';
	my @texts = map { describe_site($_, $own_names, @{$listed->{$_->{name}} || []}) } @sites;
	for my $text (@texts, map { suggest_pages($_) } grep { !$listed->{$_->{name}} } @sites) {
		$all .= $text if length($all) + length($text) <= $FETCHER_BYTES_MAX;
	}
	return $all;
}

# Sites come first, since time can run out. A few are fetched at once, which spares the host.
sub print_pages {
	my ($listed, @services) = @_;
	my %own_names = map { lc parse_url($_->{url})->{name} => 1 } grep { may_probe($_) } @services;
	my @sites = grep { has_pages($_) } (grep { $_->{name} =~ m{://} } @services), grep { $_->{name} !~ m{://} } @services;
	my @shares;
	push @{$shares[$_ % $FETCHERS]}, $sites[$_] for 0 .. $#sites;
	my @pipes = map { my $share = $_; start_fetcher(sub { describe_sites($listed, \%own_names, @$share) }) } @shares;
	my @records = map { readline $_ } @pipes;
	print grep { !parse_record($_)->{suggested} } @records;
	save_suggestions(@records);
	return;
}
