#!/bin/sh
# put_host FILE OWNER NAME LINES: replace the block of one host in an ssh_config, and keep the rest.
# shellcheck disable=SC2015
put_host() {
	f=$1 from="# enrol: $3" to="# end of $3"
	(umask 027 && touch "$f" && printf '%s\nHost %s\n%sMatch all\n%s\n' "$from" "$3" "$4" "$to" >"$f.new") &&
		awk -v a="$from" -v z="$to" '$0 == a, $0 == z { next } 1' "$f" >>"$f.new" &&
		chown "$2" "$f.new" && chmod 400 "$f.new" && mv "$f.new" "$f" || exit
}
