#!/bin/sh
# Finds where the service listens, if it does not answer at the usual place.
if [ ! -x /usr/bin/dig ] && [ -s /run/dnsmasq/dnsmasq.pid ]; then
	note 'its counters and the validity of its configuration: install bind9-dnsutils there'
fi

answers() {
	dig "@$1" -p "$2" +time=1 +tries=1 +short -c CH -t TXT version.bind | grep -q dnsmasq
}

# The service can replace this file with a link to a secret, and every account can see awk's arguments.
pid=$(head -c 16 /run/dnsmasq/dnsmasq.pid | grep -Ex '[0-9]{1,7}') || exit 0
if answers 127.0.0.1 53; then
	exit 0
fi
ss -Hlunp4 | awk -v pid="pid=$pid," 'index($0, pid) { print $4 }' | sed 's/%.*:/:/; s/^0.0.0.0/127.0.0.1/' | head -n 8 |
	while IFS=: read -r address port; do
		answers "$address" "$port" || continue
		param dnsmasq_address "$address"
		if [ "$port" != 53 ]; then
			param dnsmasq_port "$port"
		fi
		break
	done
