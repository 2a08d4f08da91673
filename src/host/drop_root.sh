#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# embed: verbatim
# Defines drop_root, the only shell code on a host that changes to another account. The build puts
# it into each program that needs it. For Perl, see without_rights.pl.

# The setpriv of BusyBox cannot change the account, and has no --version.
has_setpriv() {
	{ [ -e /etc/debian_version ] && [ -x /usr/bin/setpriv ]; } || setpriv --version >/dev/null 2>&1
}

# The runner sets $has_userspec before many calls, which saves asking each time.
has_gnu_chroot() {
	[ -n "${has_userspec-}" ] || [ -e /etc/debian_version ] || chroot --version >/dev/null 2>&1
}

# drop_root RIGHTS USER:GROUP [WRAPPER...] -- COMMAND...
#
# Replace this shell with the command, which runs under that account. A wrapper, such as timeout,
# comes first and keeps our rights, so the account cannot stop it. RIGHTS is one of these:
#
#   login    what a login has: the account's other groups, and set-user-ID programs work
#   member   the account's other groups, but no way to gain rights
#   alone    no other groups, and no way to gain rights
#   sealed   the same, and no capability is left even in the bounding set
#   signal   only the user ID changes, so that the account cannot trace the command
#   anybody  what every account has. USER and GROUP are unused numbers
#   same     nothing changes, since the caller is that account already
#
# Only `login`, `anybody` and `same` work without the setpriv of util-linux. Otherwise the exit
# status is then 125.
drop_root() {
	local rights="$1" user="${2%%:*}" group="${2#*:}" wrapper=0 others
	shift 2
	# Move the wrapper behind the command, and count its words.
	while [ "$1" != -- ]; do
		set -- "$@" "$1"
		shift
		wrapper=$((wrapper + 1))
	done
	shift

	if [ "$rights" = same ]; then
		:
	elif [ "$rights" = anybody ] && has_gnu_chroot; then
		set -- chroot --userspec="$user:$group" --groups="$group" / "$@"
	elif [ "$rights" != anybody ] && has_setpriv; then
		set -- -- "$@"
		case $rights in
		login) set -- --regid="$group" --init-groups "$@" ;;
		member) set -- --regid="$group" --init-groups --no-new-privs "$@" ;;
		alone) set -- --regid="$group" --clear-groups --no-new-privs "$@" ;;
		sealed) set -- --regid="$group" --clear-groups --no-new-privs --inh-caps=-all --bounding-set=-all "$@" ;;
		signal) ;;
		*) exit 125 ;;
		esac
		set -- setpriv --reuid="$user" "$@"
	elif [ "$rights" != login ] && [ "$rights" != anybody ]; then
		echo "opsdeck: cannot change to the account $user: install the setpriv of util-linux" >&2
		exit 125
	elif command -v su >/dev/null; then
		# su needs an entry in passwd.
		[ "$rights" = login ] || user=nobody
		set -- su -s /usr/bin/env -- "$user" "$@"
	else
		[ "$rights" = login ] || user=$user:$group
		set -- start-stop-daemon -S -q -p /nonexistent -c "$user" -x /usr/bin/env -- "$@"
	fi

	# Rotate the words until the wrapper is in front again.
	others=$(($# - wrapper))
	while [ $wrapper != 0 ] && [ $others != 0 ]; do
		set -- "$@" "$1"
		shift
		others=$((others - 1))
	done
	exec "$@"
}
