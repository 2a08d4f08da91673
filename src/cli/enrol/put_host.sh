#!/bin/sh
# put_host FILE OWNER NAME LINES: replace the block of one host in an ssh_config, and keep the rest.
# shellcheck disable=SC3043 # dash and BusyBox ash have local
put_host() {
	local file="$1" first="# enrol: $3" last="# end of $3"
	# A ProxyCommand may contain a secret.
	umask 027
	touch "$file" || exit
	printf '%s\nHost %s\n%sMatch all\n%s\n' "$first" "$3" "$4" "$last" >"$file.new" || exit
	awk -v first="$first" -v last="$last" '$0 == first, $0 == last { next } 1' "$file" >>"$file.new" || exit
	chown "$2" "$file.new" || exit
	chmod 400 "$file.new" || exit
	mv "$file.new" "$file" || exit
}
