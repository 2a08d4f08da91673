#!/bin/sh
# Finds the resolvers that the host uses, and the one that it runs.
own=$(ss -Hlun 'sport = :53' | awk '{ print $4 }' | sed -E 's/:53$//; s/%.*//; s/^(0.0.0.0|[*]|.::.)$/127.0.0.1/' |
	grep -E '^[0-9.]+$' | grep -Ev '^127.0.0.5[34]$' | sort -u | head -n 1)
if [ ! -x /usr/bin/dig ]; then
	[ -z "$own" ] || note 'it is a DNS server, but lacks dig: install bind9-dnsutils'
	exit 0
fi
answers() { dig "@$server" "$1" "$2" +time=2 +tries=1 +short | grep -q '^[^;]'; }
for server in $({ echo "$own" && awk '$1 == "nameserver" { print $2 }' /etc/resolv.conf; } | sort -u); do
	# A server without a way to the root servers may still serve its own zones.
	if answers . NS || ! answers localhost A; then
		item dns "$server" "server=$server" query=. type=NS
	else
		item dns "$server" "server=$server" query=localhost
		note "$server does not answer for the Internet, so it is only asked for localhost"
	fi
done
