#!/bin/sh
# Keeps those of the host's names for which it answers the bastion.
if [ ! -x /usr/bin/dig ]; then
	note 'it is a DNS server, but the bastion lacks dig: install bind9-dnsutils'
	exit
fi
found=$(echo "$hints" | head -n 8 | while read -r name type; do
	if dig "@$address" -q "$name" -t "$type" +time=2 +tries=1 +noall +answer | grep -q "[[:blank:]]${type}[[:blank:]]"; then
		echo "$name $type"
	fi
done)
own=$(echo "$found" | grep -v '^[.] ' | head -n 1)
if [ -n "$own" ]; then
	item dns_names "${own% *}" "type=${own#* }"
fi
case $found in
*'. NS'*) item dns_names . type=NS ;;
'') note 'it is a DNS server, but answers the bastion for no name: install bind9-dnsutils there' ;;
*) note "it resolves no name on the Internet now, so it is only asked for ${own% *}" ;;
esac
