# Probes a host's services from the bastion, as a client would, and prints a record for each.
#
# The arguments are the host's address, or "-" for the bastion itself, and the param urls.
# Standard input has the reference, and the records that host.pl has printed. The host is not trusted: it
# can name ports, sites and paths, but every connection goes to its own address.

use Socket qw(:addrinfo SOCK_STREAM);

my ($host, @urls) = @ARGV;
my @lines = <STDIN>;
my $reference = parse_reference(@lines);
my %declared = map { $_->{name} => $_ } map { declared_service($_) } @urls;

# Resolve a name only once, and prefer IPv4, on which more services listen.
sub resolve {
	my (undef, @peers) = getaddrinfo($_[0], '', {socktype => SOCK_STREAM});
	my ($peer) = sort { $a->{family} <=> $b->{family} } @peers or return undef;
	return (getnameinfo($peer->{addr}, NI_NUMERICHOST))[1];
}

# A host with a loopback address is reached through a forwarded port. The other ports there are the bastion's own.
my $address = $host eq '-' ? undef : resolve($host);
undef $address if is_loopback($address) || $address =~ /^(::ffff:)?[0.:]+$/;

my @services;
for my $record (map { parse_record($_) } grep { /^\{/ } @lines) {
	my $entry = delete $declared{$record->{name}} || {};
	next unless $address && $record->{scope} && @services < $SERVICES_MAX;
	push @services, {%$record{'name', 'url'}, %$entry, address => $address};
	# PostgreSQL logs each client that pg_hba.conf does not name, unless the client sends nothing.
	$services[-1]{connect_only} = 1 if $record->{url} =~ /^postgresql/ || ($record->{bans} && $record->{url} =~ /^http/);
}
for my $service (map { $declared{$_} } sort keys %declared) {
	my $name = parse_url($service->{url})->{name};
	push @services, {%$service, address => resolve($name) // $name, external => 1} unless is_loopback($name);
}
die "the bastion needs openssl to probe sites with TLS: install it\n"
	if !can_use_tls() && grep { $_->{url} =~ /^https/ } @services;

allow_redirects_to(@services);
# Do not knock every minute at a port that is known to be closed to the bastion.
probe_all(grep { $_->{external} || $reference->{$_->{name}}{reach} ne 'network' } @services);
print format_record({%$_{qw(name result text flaws ms starts ends issuer indirect connect_only external)}})
	for grep { $_->{result} } @services;
