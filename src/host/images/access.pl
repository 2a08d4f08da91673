
# ---- what the child needs to ask a registry ----

# Root looks for these texts in the child's answers.
our $NO_CURL      = 'curl is not installed';
our $RATE_LIMITED = 'it limits the number of requests (HTTP 429)';
our $SEPARATOR    = ' "examined" ';

our $docker_settings;

my @PODMAN_LOGINS = qw(/run/containers/0/auth.json /run/user/0/containers/auth.json /root/.config/containers/auth.json);
my $PODMAN_CERTS  = '/etc/containers/certs.d';

my %settings_of;

# Return the settings of an engine, in the form that Docker has.
sub read_settings {
	my ($engine) = @_;
	my $settings = from_json(output_of($engine, qw(info --format), '{{json .}}'));
	my $listed   = $settings->{registries} or return $settings;
	my @insecure = grep { ref $listed->{$_} eq 'HASH' && $listed->{$_}{Insecure} } keys %$listed;
	return { RegistryConfig => { IndexConfigs => { map { ($_ => { Secure => 0 }) } @insecure } } };
}

# Return how to reach the repository of a parsed name, by the settings and logins of an engine, or else of Docker.
sub find_access {
	my ($name, $engine) = ($_[0], $_[1] // 'docker');
	my $registry = $name->{registry};
	$docker_settings = $settings_of{$engine} //= read_settings($engine);
	my @lists  = map { eval { from_json(read_file($_))->{auths} } // {} } $LOGINS, $engine eq 'podman' ? reverse @PODMAN_LOGINS : ();
	my $logins = { map {%$_} @lists };
	my $key    = first { s{^https?://|/.*}{}gr =~ s/^index\.(?=docker\.io\z)//r eq $registry } sort keys %$logins;
	my @certificates = map { read_file($_) } grep {/\.crt\z/} files_in(($engine eq 'podman' ? $PODMAN_CERTS : $CERTS) . "/$registry");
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
