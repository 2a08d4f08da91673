# Suggests more pages to compare, from the links of a site's front page and from its sitemap. None of them is requested.
#
# They are looked for only around a change. The file keeps their records for the sweeps.

my $SUGGESTIONS = "$ENV{HOME}/suggested-pages";
my ($LINKS_MAX, $PATHS_MAX, $PATHS_BYTES_MAX, $SUGGESTED_SITES_MAX) = (5, 8, 250, 20);
my $ACTIONS = 'delet|remov|destroy|trash|drop|purge|reset|clear|edit|lock|log_?-?(?:in|out|off)|sign_?-?(?:in|out|up)|subscri'
	. '|toggle|start|stop|reboot|shutdown|admin|special|cron|hook|token|cart';

# True if the path looks like that of an ordinary page. Only the operator can tell, so this merely keeps the list plausible.
sub looks_harmless {
	my ($path, $query) = $_[0] =~ /^([^?]*)(.*)/;
	return 0 if "$path$query" =~ /$ACTIONS|[[:alnum:]]{24}/i || $path =~ m{\.(?!html?$|php$)\w+$};
	return $query =~ /^(?:\?(?:p|page|page_id|cat|title)=[\w:.%-]+|\?id=[a-z][\w:.-]*)?\z/a;
}

sub is_plain_link {
	my ($link) = @_;
	return $link->{tag} eq 'a' && $link->{rel} !~ /nofollow/ && !grep { /^(?:onclick|hx-|data-(?:turbo-)?(?:method|confirm))/ } keys %$link;
}

# A sitemap may be an index of others.
sub sitemap_urls {
	my ($service, $front) = @_;
	my $map = {%$front, path => '/sitemap.xml'};
	for (1, 2) {
		my $answer = fetch($service, $map);
		my @urls = map { within_origin($front, resolve_link($front, $_)) } $answer->{body} =~ m{<loc>([^<]{1,200})</loc>}g;
		return @urls if $answer->{body} !~ /<sitemapindex/;
		($map) = grep { $_->{path} =~ m{sitemap[\w-]*\.xml$} } @urls or last;
	}
	return;
}

# Return the record with the suggestion for a site, or nothing.
sub suggest_pages {
	my ($service) = @_;
	my $front = $service->{front};
	return if $front->{status} != 200 || $front->{type} !~ /html/;
	my %seen = map { $_ => 1 } '/', $front->{url}{path};
	my @links = map { within_origin($front->{url}, $_->{url}) } grep { is_plain_link($_) } find_links(visible_html($front->{body}), $front->{url});
	my @linked = grep { looks_harmless($_) && !$seen{$_}++ } map { $_->{path} } @links;
	my @mapped = grep { looks_harmless($_) && !$seen{$_}++ } map { $_->{path} } sitemap_urls($service, $front->{url});
	my @paths = (splice(@linked, 0, $LINKS_MAX), @mapped, @linked);
	splice @paths, $PATHS_MAX if @paths > $PATHS_MAX;
	pop @paths while length "@paths" > $PATHS_BYTES_MAX;
	return @paths ? format_record({of => $service->{name}, suggested => "@paths"}) : ();
}

sub save_suggestions {
	my @records = grep { parse_record($_)->{suggested} } @_;
	return if !@records && !-e $SUGGESTIONS;
	open my $file, '>', "$SUGGESTIONS.$$" or return;
	print {$file} splice @records, 0, $SUGGESTED_SITES_MAX;
	return close($file) ? rename("$SUGGESTIONS.$$", $SUGGESTIONS) : unlink("$SUGGESTIONS.$$");
}

# A service that is in the param pages has had its suggestion.
sub print_suggestions {
	my ($listed) = @_;
	print map { format_record({%$_{'of', 'suggested'}}) } grep { !$listed->{$_->{of}} } map { parse_record($_) } split /\n/, read_file($SUGGESTIONS, 1 << 14);
	return;
}
