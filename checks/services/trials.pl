# Finds out which ports of containers speak HTTP. An unknown port gets one try for each image.
#
# The file has a line "CONTAINER:PORT SCHEME" for each port that has answered, and "IMAGE:PORT WHEN" for the others.
# WHEN is "never", or the time for a second try: an application that is starting may just have been slow.

my $TRIALS = "$ENV{HOME}/container-ports";
my $SECOND_TRY_SECONDS = 600;

my $trials_text = read_file($TRIALS);
my %tried = $trials_text =~ /^(\S+) (\S+)$/mg;

sub trial_keys { map {"$_:$_[0]{inner_port}"} @{$_[0]{of}}{qw(name image_id)} }

# A program that drives a device may pass on to it whatever it gets.
sub may_try {
	my ($socket) = @_;
	my $container = $socket->{of};
	return $container->{devices} eq '0 false' && may_speak_http($container, $socket->{inner_port}) && !is_forbidden_port($socket->{port});
}

# Give the socket of a container a URL if it has answered HTTP, if a proxy passes requests to it, or if its try is due.
sub choose_trial {
	my ($socket, $normal) = @_;
	my ($scheme, $when) = @tried{trial_keys($socket)};
	$scheme ||= !is_other_port($socket->{inner_port}) && $socket->{scheme};
	if (!$scheme) {
		my $has_answered = $normal !~ /^(?:|open|unused|not-http)$/;
		$socket->{is_tried} = may_try($socket) or return;
		return if !$has_answered && ($socket->{of}{state} ne 'running' || $when eq 'never' || $when > time);
		@$socket{qw(is_new any_scheme)} = (!$has_answered, 1);
	}
	$socket->{url} = ($scheme || 'http') . '://' . ($socket->{inside} && $socket->{site_name} || 'localhost') . ":$socket->{port}/";
	$socket->{on_trial} = 1;
}

# Note the result. A new port becomes a service with its first good answer, since some answer every stranger with an error.
sub end_trial {
	my ($socket) = @_;
	my ($by_name, $by_image) = trial_keys($socket);
	if ($socket->{result} eq 'answered') {
		$socket->{url} =~ s/^http:/https:/ if $socket->{over_tls};
		($tried{$by_name}) = $socket->{url} =~ /^(\w+)/;
	} elsif ($socket->{is_new}) {
		if ($socket->{text} =~ /^HTTP/) {
			$not_probed{"port $socket->{port} of $socket->{owner}"} = "it has only answered $socket->{text}";
		} else {
			$tried{$by_image} = $socket->{text} =~ /^no answer/ && !$tried{$by_image} ? time + $SECOND_TRY_SECONDS : 'never';
		}
		delete @$socket{qw(url result text)};
	}
}

# Forget the containers and images that are gone.
sub save_trials {
	my ($containers) = @_;
	my %exists = map { ($_->{name} => 1, $_->{image_id} => 1) } values %$containers;
	my $text = join '', map {"$_ $tried{$_}\n"} grep { $exists{s/:\d+$//r} } sort keys %tried;
	return if $text eq $trials_text || !%exists;
	open my $file, '>', "$TRIALS.$$" or return;
	print {$file} $text;
	close($file) ? rename("$TRIALS.$$", $TRIALS) : unlink("$TRIALS.$$");
}
