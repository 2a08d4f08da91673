#!/bin/sh
# Finds the certificates that the servers are told to use, and a name that each of them covers.
command -v openssl >/dev/null || exit 0
config() {
	cat /etc/nginx/nginx.conf /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/* /etc/nginx/http.d/*.conf \
		/etc/apache2/sites-enabled/* /etc/httpd/conf.d/*.conf /etc/haproxy/haproxy.cfg /etc/caddy/Caddyfile \
		/etc/postfix/main.cf /etc/dovecot/conf.d/*ssl.conf
}
settings() { sed 's/#.*//' | tr -s ';"<= \t' '\n' | awk -v names=" $1 " 'index(names, " " last " ") && last { print } { last = $0 }'; }
# nginx often has its certificates in snippets.
all=$(config; config | settings include | while read -r file; do
	case $file in *[!A-Za-z0-9_./-]*) ;; /*) cat "$file" ;; *) cat "/etc/nginx/$file" ;; esac
done)
names=$(echo "$all" | settings 'server_name ServerName' | grep -E '^[a-z0-9.-]+$' | sort -u | head -n 64)

{
	echo "$all" | settings 'ssl_certificate SSLCertificateFile crt tls smtpd_tls_cert_file ssl_cert'
	ls /var/lib/caddy/.local/share/caddy/certificates/acme*/*/*.crt
} | grep '^/' | grep -v snakeoil | sort -u | head -n 64 | while read -r file; do
	[ -f "$file" ] && openssl x509 -in "$file" -noout || continue
	set --
	for name in $names; do
		case $(openssl x509 -in "$file" -noout -checkhost "$name") in *'does match'*) set -- "host=$name" && break ;; esac
	done
	if [ "$(id -u)" = 0 ] && ! setpriv --reuid=65534 --regid=65534 --clear-groups test -r "$file"; then
		item tls_root_files "$file" "$@"
	elif openssl verify -no_check_time -untrusted "$file" "$file" >/dev/null; then
		item tls_files "$file" "$@"
	else
		item tls_files "$file" "$@" chain=false
	fi
done
