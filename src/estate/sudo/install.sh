#!/bin/sh
# Defines put, which installs opsdeck's sudoers file (install.h). install.c sets $file,
# $stamp and $refused to SUDOERS_FILE, SUDO_MARK and SUDO_REFUSED. Operators read this before they run it.
# No `set -e`: a shell ignores it when the caller tests the status.
# shellcheck disable=SC2154,SC2015,SC2010
# embed: verbatim
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin LC_ALL=C
new=${file%/*}/.opsdeck.new # sudo ignores names with a dot

fail() {
	printf 'opsdeck: %s\n' "$1" >&2
	exit 1
}

restore() {
	if [ -e "$new.was" ]; then mv -f "$new.was" "$file"; else rm -f "$file"; fi
	fail "$1 (nothing was changed)"
}

put_file() {
	grep -Eqs '^[[:space:]]*[#@]includedir[[:space:]]+/etc/sudoers.d' \
		/etc/sudoers /etc/sudoers-rs /usr/etc/sudoers ||
		fail 'sudo does not read /etc/sudoers.d: add an @includedir line with visudo'
	last=$({ ls "${file%/*}"; echo zz-opsdeck; } | grep -Ev '[.]|~$' | LC_ALL=C sort | tail -n 1)
	[ "$last" = zz-opsdeck ] || fail "$last sorts after $file: rename it first"
	rm -f "$new" "$new.was"
	(umask 227 && printf %s "$1" >"$new") && chown 0:0 "$new" || fail "cannot write $new"
	said=$(visudo -cf "$new" 2>&1 >/dev/null) || fail "visudo refuses the file: $said"
	[ ! -e "$file" ] || ln "$file" "$new.was" || fail "cannot keep the old $file"
	mv -f "$new" "$file" || fail "cannot replace $file"
	said=$(visudo -c 2>&1 >/dev/null) || restore "visudo refuses the whole set: $said"
}

put() { # FILE MARK LOGIN...
	[ "$(id -u)" = 0 ] || fail 'run this as root'
	text=$1 ids=$2
	shift 2
	for login; do id "$login" >/dev/null 2>&1 || fail "there is no account $login"; done
	trap '' HUP INT PIPE TERM # never stop half way
	trap 'rm -f "$new" "$new.was" "$stamp.new"' EXIT
	umask 022
	mkdir -p "${stamp%/*}" && printf %s "$ids" >"$stamp.new" || fail "cannot write $stamp"
	if [ "$text" ]; then put_file "$text"; else rm -f "$file" || exit 1; fi
	mv -f "$stamp.new" "$stamp" && rm -f "$refused"* || exit 1
	for login; do
		touch "$refused$login" && chown "$login" "$refused$login" || exit 1
	done
}
