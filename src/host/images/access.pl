
# ---- what the child needs to ask a registry ----

# Root looks for these texts in the child's answers.
our $NO_CURL      = 'curl is not installed';
our $RATE_LIMITED = 'it limits the number of requests (HTTP 429)';
our $SEPARATOR    = ' "examined" ';

our $docker_settings;

# Return how to reach the repository of a parsed name, by the settings and logins of Docker.
sub find_access {
	my ($name) = @_;
	my $registry = $name->{registry};
	$docker_settings //= from_json(output_of(qw(docker info --format), '{{json .}}'));
	my $logins = eval { from_json(read_file($LOGINS))->{auths} } // {};
	my $key    = first { s{^https?://|/.*}{}gr =~ s/^index\.(?=docker\.io\z)//r eq $registry } sort keys %$logins;
	my @certificates = map { read_file($_) } grep {/\.crt\z/} files_in("$CERTS/$registry");
	return {
		%$name,
		origin       => 'https://' . ($registry eq 'docker.io' ? 'registry-1.docker.io' : $registry),
		login        => $key && $logins->{$key}{auth},
		certificates => join("\n", @certificates),
	};
}

# Return the text that a function returns in a child with Docker's proxy, or '' if that fails or takes too long.
sub ask_registry {
	my ($seconds, $function) = @_;
	my $text = without_rights($seconds, sub {
		open STDERR, '>', '/dev/null' or return;
		%ENV = (PATH => $ENV{PATH}, https_proxy => $docker_settings->{HttpsProxy} // '',
			no_proxy => 'localhost,127.0.0.1,' . ($docker_settings->{NoProxy} // ''));
		print $function->() // '';
	});
	return ($text // '') =~ tr/ -~//cdr;
}
