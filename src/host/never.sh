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

# has_never NAME: true if a `never` line matches NAME, a directory above it, or a file below it.
has_never() {
	local pattern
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

# leads_to_never NAME: as has_never, for the target of a path with symbolic links.
leads_to_never() {
	case $1 in
	/*) has_never "$(readlink -f "$1")" ;;
	*) return 1 ;;
	esac
}

# find_barred_member DOCKER PROJECT: true if the Compose project has a barred container, $barred.
# `compose ps` prints commands and labels, and cannot be asked for less before version 2.21.
find_barred_member() {
	local names
	barred=$2
	# A project whose containers cannot be listed counts as barred.
	names=$(timeout 10 "$1" ps -a --filter "label=com.docker.compose.project=$2" --format '{{.Names}}') || return 0
	for barred in $names; do
		if has_never "$barred"; then
			return 0
		fi
	done
	return 1
}

# find_barred PROGRAM [ARGUMENT...]: true if the command would print a barred file, journal or
# container. $barred is then the argument that names it.
find_barred() {
	local executable program word previous='' directory='' inspects=''
	if [ "$never" = unread ]; then
		read_never
	fi
	[ -n "$never" ] || return
	if [ "${1##*/}" = opsdeck-as ] && [ $# -gt 2 ]; then
		shift 2
	fi
	executable=$1 program=${1##*/}
	shift
	for word; do
		barred=''
		case $program in
		cat | head | tail | grep | tar)
			case $program$previous in
			tar-C) directory=$word/ ;;
			*) barred=$directory$word ;;
			esac
			# `never` lines do not apply to the status files of the kernel and systemd.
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
			elif [ "$1 $previous" = 'compose -p' ] && find_barred_member "$executable" "$word"; then
				return 0
			fi
			;;
		*) return 1 ;;
		esac
		if [ -n "$barred" ] && { has_never "$barred" || leads_to_never "$barred"; }; then
			return 0
		fi
		previous=$word
	done
	return 1
}
