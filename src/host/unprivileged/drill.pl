
# The part of opsdeck-drill that never has root's rights. It runs in the network of one container, live or copied, and follows
# the probes of the check services.

# A copy has cold caches, and little of the processor.
($PAGES_SECONDS, $FETCH_SECONDS) = (100, 20);

# Return the URL of a port's front page. An application that knows its name redirects to that, so ask for it at the same address.
sub front_url {
	my ($service, $name, $port) = @_;
	for my $scheme ('http', can_use_tls() ? 'https' : ()) {
		my $url    = parse_url("$scheme://$name:$port/") or return;
		my $answer = fetch($service, $url);
		next if $answer->{failed} || asks_for_tls($answer);
		return if !$answer->{status};
		my $next = $answer->{status} =~ /^3/ && parse_url($answer->{location});
		return $next ? { %$url, name => $next->{authority} } : $url;
	}
	return;
}

sub print_front_pages {
	my ($of, $image, $address, $name, @ports) = @_;
	return if is_database({ image => $image });
	for my $port (grep { !is_other_port($_) } @ports) {
		my $service = { address => $address, inside => 1 };
		my $url     = front_url($service, $name, $port);
		my @records = $url ? page_records($service, $url, { lc $url->{name} =~ s/:.*//r => 1 }) : { failed => 1 };
		print format_record({ %$_, of => "$of:$port", page => '/' }) for @records;
	}
}

sub look {
	my ($what, @arguments) = @_;
	return print_front_pages(@arguments) if $what eq 'pages';
	my @ports = grep { $_ < 32768 } open_ports('self');
	print join ' ', splice @ports, 0, 16;
}
