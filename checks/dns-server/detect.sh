#!/bin/sh
# Keeps those of the host's names for which it answers the bastion.
# shellcheck disable=SC2154
[ -x /usr/bin/dig ] || { note 'it is a DNS server, but the bastion lacks dig: install bind9-dnsutils' && exit; }
found=$(echo "$hints" | head -n 8 | while read -r name type; do
	! dig "@$address" -q "$name" -t "$type" +time=2 +tries=1 +noall +answer | grep -q "[[:blank:]]${type}[[:blank:]]" || echo "$name $type"
done)
own=$(echo "$found" | grep -v '^[.] ' | head -n 1)
[ -z "$own" ] || item dns_names "${own% *}" "type=${own#* }"
case $found in
*'. NS'*) item dns_names . type=NS ;;
'') note 'it is a DNS server, but answers the bastion for no name: install bind9-dnsutils there' ;;
*) note "it resolves no name on the Internet now, so it is only asked for ${own% *}" ;;
esac
