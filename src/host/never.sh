#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# shellcheck disable=SC2254 # the boundary's lines are patterns
# embed: verbatim
# Defines find_barred, with which entries.sh keeps a check from printing what a `never` line names.
# Other programs may still use such a file, as restic uses its password.
boundary=${lib:-/usr/local/lib/opsdeck}/boundary never=unread

read_never() {
	local word pattern
	never=''
	if [ -e "$boundary" ]; then
		while read -r word pattern _ || [ -n "$word" ]; do
			if [ "$word" = never ]; then
				never="$never ${pattern%/}"
			fi
		done <"$boundary"
	fi
}

# has_never NAME: true if a line names it, a directory above it, or something in it.
has_never() {
	local pattern
	if [ "$never" = unread ]; then
		read_never
	fi
	for pattern in $never; do
		case $1 in
		$pattern | $pattern/* | $pattern.service) return 0 ;;
		/*)
			if [ -d "$1" ] && [ -n "$(find -H "$1" -path "$pattern" 2>/dev/null)" ]; then
				return 0
			fi
			;;
		esac
	done
	return 1
}

# find_barred PROGRAM [ARGUMENT...]: true if the command would print a barred file, journal or
# container. $barred is then the argument that names it.
find_barred() {
	local program word previous='' directory='' inspects=''
	if [ "${1##*/}" = opsdeck-as ] && [ $# -gt 2 ]; then
		shift 2
	fi
	program=${1##*/}
	shift
	for word; do
		barred=''
		case $program in
		cat | head | tail | grep | tar)
			case $program$previous in
			tar-C) directory=$word/ ;;
			*) barred=$directory$word ;;
			esac
			# The figures of the kernel and of systemd are states, which `never` does not hide.
			case $barred in
			[!/]* | /proc/* | /sys/* | /run/systemd/*) barred='' ;;
			esac
			;;
		journalctl)
			case $previous$word in
			-tsshd-session) barred=ssh.service ;;
			-[tu]"$word") barred=${word%.service}.service ;;
			esac
			;;
		docker | podman)
			if [ "$word" = inspect ] || [ "$word" = logs ]; then
				inspects=yes
			elif [ -n "$inspects" ]; then
				barred=$word
			fi
			;;
		*) return 1 ;;
		esac
		if [ -n "$barred" ] && has_never "$barred"; then
			return 0
		fi
		previous=$word
	done
	return 1
}
