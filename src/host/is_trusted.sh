#!/bin/sh
# shellcheck shell=dash
# embed: verbatim
# Defines is_trusted, which tells whether another account can change a file.

# account_entries passwd|group [KEY]: BusyBox has no getent, so the caller must select the entry too.
account_entries() {
	if command -v getent >/dev/null; then
		getent "$@"
	else
		cat "/etc/$1"
	fi
}

# has_full_sudo NAME: succeed if sudo lets the account run every command as root. That means nothing
# if sudo asks for root's password, as it does for all accounts on SUSE.
has_full_sudo() {
	[ "$(id -u)" = 0 ] || return
	timeout 10 sudo -n -l -U "$1" </dev/null 2>/dev/null | awk '
		/[ ,](root|target|runas)pw/ || /^ +[(].*!/ { restricted = 1 }
		/^ +[(](ALL|root)( : [^)]*)?[)] ([A-Z_]+: )*ALL$/ { found = 1 }
		END { exit restricted || !found }'
}

# is_trusted_account UID: succeed for root and the present account. If $admin_groups is set, succeed
# for their members too, and for the administrators that sudoers names.
is_trusted_account() {
	local name group
	if [ "$1" = 0 ] || [ "$1" = "$(id -u)" ]; then
		return 0
	elif [ -z "$1" ] || [ -z "${admin_groups-}" ]; then
		return 1
	fi
	name=$(account_entries passwd "$1" | awk -F : -v uid="$1" '$3 == uid { print $1; exit }')
	[ -n "$name" ] || return
	# Compare group IDs, since the name of a group can contain blanks, as in "print admin".
	for group in $(id -G -- "$name"); do
		if account_entries group "$group" | grep -Eq "^($admin_groups):[^:]*:$group:"; then
			return 0
		fi
	done
	has_full_sudo "$name"
}

# is_trusted_group GID: succeed if all of its members are trusted.
is_trusted_group() {
	local entry member
	entry=$(account_entries group "$1" | grep "^[^:]*:[^:]*:$1:") || return
	{
		printf '%s\n' "$entry" | cut -d : -f 4 | tr , '\n'
		account_entries passwd | awk -F : -v gid="$1" '$4 == gid { print $1 }'
		# A directory service may not list the members of a shared group. So the group must have
		# the name of a trusted account, unless it is a local one that administrators may share.
		if [ -z "${admin_groups-}" ] || ! grep -qxF -- "$entry" /etc/group; then
			printf '%s\n' "${entry%%:*}"
		fi
	} | sort -u | while read -r member; do
		if [ -n "$member" ] && ! is_trusted_account "$(id -u -- "$member" 2>/dev/null)"; then
			exit 1
		fi
	done
}

# has_no_other_writer PATH: succeed if only trusted accounts can write to this one file or
# directory. Otherwise $remedy is the command that fixes that.
has_no_other_writer() {
	local mode owner group
	# Only ls shows whether there is an ACL.
	read -r mode _ owner group _ <<-END
		$(ls -ldn "$1" 2>/dev/null)
	END
	remedy='chown root'
	is_trusted_account "$owner" || return
	remedy='chmod go-w'
	case $mode in
	????????w*) false ;;
	?????w????+) false ;; # with an ACL, the group's bits stand for the rights of any account
	?????w*) is_trusted_group "$group" ;;
	esac
}

# is_kept_by_sticky_bit DIRECTORY NAME: succeed for a trusted subdirectory of a directory like /tmp.
# A file or link does not count: another account may have moved it there, even if root owns it.
is_kept_by_sticky_bit() {
	local remedy
	if [ ! -k "$1" ] || [ "$2" = .. ] || ! is_trusted_account "$(stat -c %u "$1")"; then
		return 1
	fi
	has_no_other_writer "$1/$2" && [ -d "$1/$2" ]
}

# is_absent PATH: succeed if there is nothing of that name that we could use. `test -e` is not enough:
# it also fails, even for root, while the owner covers the path with a FUSE mount.
is_absent() {
	if [ -e "$1" ]; then
		return 1
	fi
	case $(LC_ALL=C stat "$1" 2>&1) in
	*': No such file or directory') ;;
	*) [ ! -x "${1%/*}/" ] ;;
	esac
}

# is_filled_on_demand DIRECTORY VIEWER: succeed if any account can have the system make an entry for it
# there, for example by logging in. A name that is absent now can then be its own a moment later.
is_filled_on_demand() {
	case $1 in
	/run/user | /run/media | /media | /dev/pts | /var/mail | /var/spool/cron | /var/spool/cron/crontabs | /etc/crontabs) ;;
	/media/*/* | /run/media/*/*) return 1 ;;
	/media/* | /run/media/*) id -u -- "${1##*/}" >/dev/null 2>&1 ;;
	# At the time of a review, an earlier step may still add the account.
	/home) [ -z "$2" ] ;;
	*) return 1 ;;
	esac
}

# is_trusted PATH ['GROUP|...' [VIEWER]]: succeed if only root, the present account and the members
# of these groups can change or create what this absolute path leads to. Otherwise set $untrusted to
# the part of the path that others can change, $unresolved to the rest of the path, and $remedy.
# VIEWER is a command like as_nobody. What it cannot see is not tested, and so not revealed.
#
# Each directory is tested before anything in it is looked at, so no other account can change the
# answer during or after the test.
is_trusted() {
	local rest="$1/" admin_groups="${2-}" parent='' name target links=0
	untrusted=$1 unresolved=''
	if [ "${1#/}" = "$1" ] || ! has_no_other_writer /; then
		return 1
	fi
	while [ -n "$rest" ]; do
		name=${rest%%/*} rest=${rest#*/}
		# shellcheck disable=SC2034 # for the caller
		untrusted=$parent/$name remedy=''
		if [ -z "$name" ] || [ "$name" = . ]; then
			continue
		elif [ -n "${3-}" ] && ! "$3" test -x "$parent/"; then
			return 0
		elif [ "$name" = .. ]; then
			# Start again, since the directory above may be one like /tmp.
			rest=${parent%/*}/$rest parent=''
		elif [ "$untrusted" = /proc ]; then
			# The links in /proc have different targets for each process.
			return 1
		elif [ -h "$untrusted" ]; then
			links=$((links + 1))
			if [ $links -gt 40 ] || ! target=$(readlink -n "$untrusted" && echo .); then
				return 1
			fi
			# Without the dot, the shell would drop a final line break, and test another path.
			target=${target%.}
			case $target in
			*[[:cntrl:]]*) return 1 ;;
			esac
			if [ "${target#/}" != "$target" ]; then
				parent=''
			fi
			rest=$target/$rest
		elif [ "$untrusted" = /var/spool/cron/crontabs ] && [ -k "$untrusted" ]; then
			# Only crontab(1) has the group that can write here.
			parent=$untrusted
		elif is_filled_on_demand "$parent" "${3-}" && ! has_no_other_writer "$untrusted"; then
			unresolved=$rest
			if [ ! -e "$untrusted" ]; then
				# shellcheck disable=SC2034 # for the caller
				remedy=''
			fi
			return 1
		elif is_absent "$untrusted" || has_no_other_writer "$untrusted"; then
			parent=$untrusted
		elif is_kept_by_sticky_bit "$untrusted" "${rest%%/*}"; then
			parent=$untrusted
		else
			# shellcheck disable=SC2034 # for the caller
			unresolved=$rest
			return 1
		fi
	done
}
