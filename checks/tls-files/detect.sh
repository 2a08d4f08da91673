#!/bin/sh
# Finds the certificates that the servers are told to use, and a name that each of them covers.
command -v openssl >/dev/null || exit 0

config() {
	cat /etc/nginx/nginx.conf /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/* /etc/nginx/http.d/*.conf \
		/etc/apache2/sites-enabled/* /etc/httpd/conf.d/*.conf /etc/haproxy/haproxy.cfg /etc/caddy/Caddyfile \
		/etc/postfix/main.cf /etc/dovecot/conf.d/*ssl.conf
}

# settings 'NAME...': print the word that follows each of these names on standard input.
settings() {
	sed 's/#.*//' | tr -s ';"<= \t' '\n' | awk -v names=" $1 " 'index(names, " " last " ") && last { print } { last = $0 }'
}

# nginx often has its servers and certificates in files that it includes, also by a pattern.
included() {
	local pattern file
	settings include | head -n 200 | while read -r pattern; do
		case $pattern in
		/*) ;;
		*) pattern=/etc/nginx/$pattern ;;
		esac
		for file in $pattern; do
			if [ -f "$file" ]; then
				timeout 2 head -c 1000000 "$file"
			fi
		done
	done
}

all=$(
	config
	config | included
	config | included | included
)

names=$(echo "$all" | settings 'server_name ServerName' | grep -E '^[a-z0-9.-]+$' | sort -u | head -n 64)

{
	echo "$all" | settings ssl_certificate | sed 's,^[^/$],/etc/nginx/&,'
	echo "$all" | settings SSLCertificateFile | sed 's,^[^/$],/etc/apache2/&,'
	# haproxy also takes a directory.
	echo "$all" | settings 'crt tls smtpd_tls_cert_file ssl_cert' | grep '^/' | while read -r path; do
		find -L "$path" -maxdepth 1 -type f
	done
	ls /var/lib/caddy/.local/share/caddy/certificates/acme*/*/*.crt
} | grep '^/' | grep -v snakeoil | sort -u | head -n 64 | while read -r file; do
	if [ ! -f "$file" ] || ! openssl x509 -in "$file" -noout; then
		continue
	fi
	set --
	for name in $names; do
		case $(openssl x509 -in "$file" -noout -checkhost "$name") in
		*'does match'*)
			set -- "host=$name"
			break
			;;
		esac
	done
	if [ $# = 0 ] && [ -n "$names" ]; then
		note "$file has none of the web server's names, so no name is checked"
	fi
	if [ "$(id -u)" = 0 ] && ! (as_account 65534:65534 5 test -r "$file" >/dev/null); then
		item tls_root_files "$file" "$@"
	elif openssl verify -no_check_time -untrusted "$file" "$file" >/dev/null; then
		item tls_files "$file" "$@"
	else
		item tls_files "$file" "$@" chain=false
		if [ "$(openssl x509 -in "$file" -noout -subject_hash)" != "$(openssl x509 -in "$file" -noout -issuer_hash)" ]; then
			note "$file does not lead to a trusted authority, so its chain is not checked"
		fi
	fi
done
