# Put before a probe: note where it wants to connect, and connect to the test's server instead.
use Socket qw(:DEFAULT :addrinfo);
BEGIN {
	*CORE::GLOBAL::connect = sub {
		my (undef, $address, $port) = getnameinfo($_[1], NI_NUMERICHOST | NI_NUMERICSERV);
		open(my $log, '>>', 'connections') or die;
		syswrite $log, "$address:$port\n";
		return CORE::connect($_[0], pack_sockaddr_in($ENV{SERVER_PORT}, INADDR_LOOPBACK));
	};
}
