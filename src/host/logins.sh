#!/bin/sh
# Defines the functions that give and take the server's logins. $set_key has the text of set_key.sh.
# shellcheck disable=SC2154
PATH=/usr/sbin:/usr/bin:/sbin:/bin

# as_login LOGIN SCRIPT ARGUMENT...: root does not write into another account's home, where a link could lead anywhere.
as_login() {
	as=$1 script=$2
	shift 2
	if [ "$(id -u)" = "$(id -u "$as")" ]; then
		sh -c "$script" sh "$@"
	else
		su -s /bin/sh -c "$script" "$as" sh "$@"
	fi
}

# A connection outlives its key.
end_sessions() { [ "$(id -u)" = "$(id -u "$1")" ] || [ "$(id -u "$1")" = 0 ] || as_login "$1" 'kill -9 -1' || true; }

# A plain userdel leaves the home behind. A new account could not write there, and must not inherit its keys.
move_orphaned_home() {
	home=$(useradd -D | sed -n 's/^HOME=//p')/$1
	[ -z "$(find "$home" -maxdepth 0 -nouser 2>/dev/null)" ] || mv -T "$home" "$home.old-$(date +%Y%m%d%H%M%S)"
}

# let_in LOGIN KEY LINE COMMENT [sole]: create the account if it is missing, and let the key replace the server's earlier one.
let_in() {
	# The password "*" matches nothing, but unlike "!" lets sshd accept keys without PAM.
	# The default ids begin at 999, which owns the data of many containers without having an account.
	if ! id "$1" >/dev/null 2>&1; then
		move_orphaned_home "$1" && useradd -r -m -U -s /bin/sh -p '*' \
			-K SYS_UID_MIN=700 -K SYS_UID_MAX=779 -K SYS_GID_MIN=700 -K SYS_GID_MAX=779 "$1" || exit
	fi
	said=$(as_login "$1" "$set_key" "$2" "$3" "$4" "$5") || exit
	[ "$said$5" != replacedsole ] || end_sessions "$1" 2>/dev/null
}
