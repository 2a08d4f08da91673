#!/bin/sh
# The start of the script that a host runs for a sweep. frame.c sets $boundary and appends the commands.
# The names are short because every command uses them.
# shellcheck disable=SC2154,SC2034

# Shell start-up files may have changed these.
LC_ALL=C TZ=UTC PATH=/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL TZ PATH

# Set $t to the timeout command. BusyBox's timeout may be missing, or may not know -k.
for t in 'timeout -k 2' timeout ''; do $t 60 true 2>/dev/null && break; done

# w PATH: set $p to the path. Systems without a merged /usr have /bin/cat where Debian has /usr/bin/cat.
w() {
	p=$1
	[ ! -e "$p" ] && [ -e "${p#/usr}" ] && p=${p#/usr}
}

# m TEXT: write a marker on both streams; frame.c lists the markers.
m() {
	u=
	{ read -r u z </proc/uptime; } 2>/dev/null
	printf '\n%s %s %s\n' "$boundary" "$1" "$u"
	printf '\n%s %s\n' "$boundary" "$1" >&2
}

m s
