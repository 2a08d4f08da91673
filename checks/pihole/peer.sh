#!/bin/sh
# peer.sh ADDRESS: how this Pi-hole and another answer this one's local names, one line a name:
# NAME, the answer here and the answer there, with tabs between. "silent" when the other one is.
if ! command -v dig >/dev/null; then
	echo "dig is not installed (package bind9-dnsutils)" >&2
	exit 127
fi

ask() {
	dig "@$1" +short +time=2 +tries=1 "$2" A "$2" AAAA 2>/dev/null | grep -v '^;' | sort | paste -sd ' ' -
}

if ! dig "@$1" . NS +short +time=2 +tries=2 >/dev/null 2>&1; then
	echo silent
	exit 0
fi
# Version 6 writes its dns.hosts to the first, version 5 keeps them in the second.
# The account pihole controls both files and sees the queries. So accept only lines that begin with an
# address, since a file may be a link to a secret, and only plain names, since dig -f reads any file.
cat /etc/pihole/hosts/custom.list /etc/pihole/custom.list 2>/dev/null |
	sed 's/#.*//' | grep -E '^[[:blank:]]*([0-9]+([.][0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)[[:blank:]]' |
	awk '{ for (i = 2; i <= NF; i++) print $i }' | grep -E '^[A-Za-z0-9_][A-Za-z0-9_.-]*$' | sort -u | head -n 100 |
	while read -r name; do
		printf '%s\t%s\t%s\n' "$name" "$(ask 127.0.0.1 "$name")" "$(ask "$1" "$name")"
	done
