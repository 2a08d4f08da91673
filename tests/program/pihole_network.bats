#!/usr/bin/env bats
# What a hostile Pi-hole can do to checks/pihole/network.pl.
# shellcheck disable=SC2016

load ../tools/case.sh

# compare DELAY NAME...: the peer takes DELAY seconds for each answer.
compare()
{
	{
		printf 'peers other=-\nport 54\n'
		printf 'record %s A 192.0.2.1\n' "${@:2}"
	} | unshare -rnpf sh -c 'ip link set lo up; perl -MIO::Socket -e "$1" "$2"; timeout 30 perl "$0" -' \
		"$tmp/network.pl" '
		for $port (53, 54) {
			$socket = IO::Socket::INET->new(LocalPort => $port, Proto => "udp");
			next if fork;
			while ($socket->recv($query, 512)) {
				select undef, undef, undef, $ARGV[0] if $port == 53;
				$socket->send($query);
			}
		}' "$1"
}

setup()
{
	start_case
	unshare -rnpf true || skip 'needs namespaces'
	command -v ip >/dev/null || skip "needs ip"
	sed "s/COMPARE_SECONDS = 15/COMPARE_SECONDS = 3/" "$src/checks/pihole/network.pl" >"$tmp/network.pl"
}

@test "a slow peer does not make the command time out" {
	is "$(compare 1.4 name{1..25})" $'network answers\npeer other silent'
}

@test "no malformed name is sent to a peer" {
	has "$(compare 0 nas a..b .a "$(printf %0192d 0)")" 'agrees 1'
}
