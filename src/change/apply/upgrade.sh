#!/bin/sh
# What a package step runs on a host. upgrade.c appends the function `privileged`, which runs one command of
# model/fleet/package.h as root, and a call of review, simulate, upgrade or report. These print one fact on each line;
# upgrade_facts.h lists them.
# shellcheck disable=SC2046,SC2086 # lists of names are split at blanks
set -f
export LC_ALL=C
native=$(dpkg --print-architecture) || exit
dir=$(mktemp -d) || exit
trap 'rm -rf "$dir"' EXIT
trap 'exit 1' HUP PIPE TERM

# [NAME...]: named as apt names them.
states() {
	dpkg-query -W -f 'state ${binary:Package} ${db:Status-Status} ${Version}\n' -- "$@" 2>/dev/null | sed "s/:$native / /"
}

# NAME...: "PATH MD5" of their configuration files.
conffiles() {
	dpkg-query -W -f '${Conffiles}\n' -- "$@" 2>/dev/null | sed -n 's/^ \(.* [0-9a-f]\{32\}\)$/\1/p'
}

reboot_needed() {
	[ ! -e /run/reboot-required ] || echo 'reboot needed'
}

lock_holder() {
	inode=$(stat -c %i /var/lib/dpkg/lock-frontend 2>/dev/null)
	sed -n "s/^[0-9]*: POSIX .* WRITE \([0-9]*\) [0-9a-f:]*:$inode .*/\1/p" /proc/locks | while read -r pid; do
		echo "lock process $pid $(cat "/proc/$pid/comm" 2>/dev/null)"
	done
}

# NAME...: running services that these packages contain, or that have loaded one of their programs or libraries.
services() {
	dpkg-query -L "$@" >"$dir/files"
	sed -n 's/[][\\*^$]/./g; /\.so\b\|bin\/\|libexec\//s/$/\\( (deleted)\\)*$/p' "$dir/files" >"$dir/patterns"
	# grep always finds itself, so no output means that it did not run.
	echo '/grep$' >>"$dir/patterns"
	privileged <"$dir/patterns" >"$dir/maps"
	[ -s "$dir/maps" ] || exit 1
	{
		sed -n 's|.*/systemd/system/||p' "$dir/files"
		sed -n 's|.*:/system\.slice\(/.*\)*/\([^/]*\.service\).*|\2|p' $(sed 's/maps$/cgroup/' "$dir/maps") 2>/dev/null
	} >"$dir/units"
	systemctl list-units --type=service --state=running --plain --full --no-legend 2>/dev/null |
		sed 's/ .*//' | grep -Fxf "$dir/units" | sed 's/^/service /'
}

# NAME VERSION: pins that let packages from the same source follow, as they often must.
same_source() {
	dpkg-query -W -f "Package: src:\${source:Package}\nPin: version $2\nPin-Priority: 999\n\n" "$1"
	cat /etc/apt/preferences
}

# NAME [VERSION]: what an upgrade would do.
review() {
	states "$1"
	states | grep -Ev ' (installed|not-installed|config-files) ' | sed 's/^state/broken/'
	dpkg --get-selections | sed -n "s/:$native\t/\t/; s/^\([^\t]*\)\t*hold$/held \1/p"
	lock_holder
	reboot_needed
	[ -z "$2" ] || same_source "$@" >"$dir/pins" 2>/dev/null
	apt-get -qy --only-upgrade --no-remove ${2:+-o "Dir::Etc::Preferences=$dir/pins"} --simulate \
		install "$1${2:+=$2}" >"$dir/log" 2>&1
	echo "exit $?"
	sed 's/^/apt /' "$dir/log"
	names=$(sed -n 's/^Inst \([^ ]*\) \[.*/\1/p' "$dir/log")
	[ -n "$names" ] || return 0
	apt-cache madison $names | sed -n 's/^ *\([^ ]*\) | *\([^ ]*\) |.* Packages$/offered \1 \2/p'
	set -- $(dpkg-query -W -f '${binary:Package}\n' $names)
	conffiles "$@" | while read -r line; do
		path=${line% *}
		if [ ! -r "$path" ]; then
			echo "unread $path"
		elif [ "$(md5sum <"$path")" != "${line##* }  -" ]; then
			echo "edited $path"
		fi
	done
	for name; do
		! grep -qs reboot-required "/var/lib/dpkg/info/$name.postinst" || echo "asks $name"
	done
	services "$@"
}

# apt wants its pins in a regular file, and opens /dev/stdin again from the start. Read stdin to its end first, or a
# package's script could take the pins for the answer to a question. The output goes to a file, so that a broken
# connection does not kill dpkg.
pinned_apt() {
	cat >"$dir/pins" || exit
	{ cat >/dev/null && privileged; } <"$dir/pins" >>"$dir/log" 2>&1
	echo "exit $?"
}

simulate() {
	pinned_apt
	sed 's/^/apt /' "$dir/log"
}

# 'NAME...'
report() {
	states $1
	conffiles $1 | while read -r line; do
		[ ! -e "${line% *}.dpkg-dist" ] || echo "kept ${line% *}"
	done
	reboot_needed
}

# UNIT: a line that changes when it restarts.
instance() {
	echo "$1" $(systemctl show -p InvocationID -p MainPID -- "$1")
}

# 'NAME...' 'UNIT...'
upgrade() {
	for unit in $2; do instance "$unit"; done >"$dir/before"
	before=$(states $1)
	pinned_apt
	after=$(states $1)
	printf '%s\n' "$(tail -n 15 "$dir/log")" | sed 's/.*\r\(.\)/\1/; s/^/apt /'
	for unit in $2; do
		if ! systemctl -q is-active -- "$unit"; then
			printf 'stopped %s\n' "$unit"
		elif grep -qFx -- "$(instance "$unit")" "$dir/before"; then
			[ "$before" = "$after" ] || printf 'stale %s\n' "$unit"
		else
			printf 'restarted %s\n' "$unit"
		fi
	done
	report "$1"
}
