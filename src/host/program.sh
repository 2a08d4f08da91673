#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# embed: verbatim
# program.sh PATH: describe a program that a change would run, so that the server can tell who
# could replace it. The runner starts this with the rights that every account has. It prints:
#
#   at MODE UID GID ACL PATH   for each directory, link and file on the way, as the kernel walks it
#   hidden | absent | sum SHA256 | unread INODE SIZE TIME
#   the lines of passwd and group, unless only root can write to all of these
export LC_ALL=C TZ=UTC
uids='' gids=''

describe() {
	local acl=- facts
	case $(ls -ldn "$1") in
	?????????[!+]+*) acl=+ ;;
	esac
	facts=$(stat -c '%f %u %g' "$1") || exit
	printf 'at %s %s %s\n' "$facts" $acl "$1"
	# shellcheck disable=SC2086 # three numbers
	set -- "$1" $facts
	if [ "$3" != 0 ] || { [ ! -h "$1" ] && [ $((0x$2 & 16)) != 0 ]; }; then
		uids="$uids $3" gids="$gids $4"
	fi
}

walk() {
	local rest="$1" at='' links=0 name target
	describe /
	while [ -n "$rest" ]; do
		rest=${rest#/}
		name=${rest%%/*}
		rest=${rest#"$name"}
		# The owner of a link could otherwise add lines to the answer.
		case $name in
		*[[:cntrl:]]*) exit 1 ;;
		esac
		if [ ! -x "$at/" ]; then
			echo hidden
			return
		elif [ ! -e "$at/$name" ] && [ ! -h "$at/$name" ]; then
			echo absent
			return
		fi
		describe "$at/$name"
		if [ ! -h "$at/$name" ]; then
			at=$at/$name
			continue
		fi
		links=$((links + 1))
		if [ $links -gt 20 ] || ! target=$(readlink -n "$at/$name" && echo .); then
			exit 1
		fi
		# The dot has kept any line breaks at the end.
		target=${target%.}
		case $target in
		/*) at='' ;;
		esac
		rest=$target$rest
	done
	if [ ! -f "$at" ]; then
		exit 1
	elif [ -r "$at" ]; then
		printf 'sum '
		sha256sum <"$at" || exit
	else
		stat -c 'unread %i %s %z' "$at" || exit
	fi
}

walk "$1"
# Ask by number too: a directory service may not list all of its accounts.
# shellcheck disable=SC2086 # lists of numbers
if [ -n "$uids" ]; then
	getent passwd
	getent group
	getent passwd $uids
	getent group $gids
fi
exit 0
