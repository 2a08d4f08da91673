#!/bin/sh
# Keeps those names of the host's certificates that it presents to the bastion on port 443.
if ! command -v openssl >/dev/null; then
	note 'the bastion lacks openssl'
	exit
fi
case $address in
*:*) at="[$address]:443" ;;
*) at=$address:443 ;;
esac
echo "$hints" | grep '[^0-9.]' | head -n 8 | while read -r name; do
	said=$(timeout 3 openssl s_client -connect "$at" -servername "$name" -verify_hostname "$name" </dev/null 2>&1)
	case $said in
	*'verify error:num=62:'*) note "$name, since port 443 has a certificate for another name" ;;
	*'verify error:num=1'[89]:* | *'verify error:num=2'[01]:*) item tls_endpoints "$name" host=self chain=false ;;
	*'BEGIN CERTIFICATE'*) item tls_endpoints "$name" host=self ;;
	*) note "$name, since the bastion gets no certificate on port 443; only its file is watched" ;;
	esac
done
