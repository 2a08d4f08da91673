#!/bin/sh
# shellcheck shell=dash
# embed: verbatim
# Defines is_trusted, which tells whether another account can change a file.

# is_private_group GID: succeed if the group has no member but the present account.
is_private_group() {
	local members
	members=$(
		getent group "$1" | cut -d : -f 4 | tr , '\n'
		getent passwd | awk -F : -v gid="$1" '$4 == gid { print $1 }'
	)
	# A directory service may not list the members of a shared group, so compare the names too.
	[ "$(getent group "$1" | cut -d : -f 1)" = "$(id -un)" ] &&
		[ "$(echo "$members" | grep . | sort -u)" = "$(id -un)" ]
}

# has_no_other_writer PATH: succeed if only root and the present account can write to this one
# file or directory.
has_no_other_writer() {
	local mode owner group
	# Only ls shows whether there is an ACL.
	read -r mode _ owner group _ <<-END
		$(ls -ldn "$1" 2>/dev/null)
	END
	if [ "$owner" != 0 ] && [ "$owner" != "$(id -u)" ]; then
		return 1
	fi
	case $mode in
	????????w*) false ;;
	?????w????+) false ;; # with an ACL, the group's bits stand for the rights of any account
	?????w*) is_private_group "$group" ;;
	esac
}

# is_trusted PATH: succeed if only root and the present account can change or create what this
# absolute path leads to. Otherwise set $untrusted to the part of the path that others can change,
# and $unresolved to the rest of the path.
#
# Each directory is tested before anything in it is looked at, so no other account can change the
# answer during or after the test.
is_trusted() {
	local rest="$1/" parent='' name target links=0
	untrusted=$1 unresolved=''
	if [ "${1#/}" = "$1" ] || ! has_no_other_writer /; then
		return 1
	fi
	while [ -n "$rest" ]; do
		name=${rest%%/*} rest=${rest#*/}
		untrusted=$parent/$name
		if [ -z "$name" ] || [ "$name" = . ]; then
			continue
		elif [ "$name" = .. ]; then
			parent=${parent%/*}
		elif [ "$untrusted" = /proc ]; then
			# Its links lead elsewhere for each process.
			return 1
		elif [ -h "$untrusted" ]; then
			links=$((links + 1))
			if [ $links -gt 40 ] || ! target=$(readlink "$untrusted"); then
				return 1
			fi
			if [ "${target#/}" != "$target" ]; then
				parent=''
			fi
			rest=$target/$rest
		elif [ ! -e "$untrusted" ] || has_no_other_writer "$untrusted"; then
			parent=$untrusted
		elif [ "$untrusted" = /var/spool/cron/crontabs ] && [ -k "$untrusted" ]; then
			# Only crontab(1) has the group that can write here.
			parent=$untrusted
		else
			# shellcheck disable=SC2034 # for the caller
			unresolved=$rest
			return 1
		fi
	done
}
