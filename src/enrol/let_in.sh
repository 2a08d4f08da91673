#!/bin/sh
# let_in LOGIN KEY LINE: create the account if it is missing, and let the key log in to it.
# install.c sets $add_key to the text of add_key.sh.
# shellcheck disable=SC2154
PATH=/usr/sbin:/usr/bin:/sbin:/bin

let_in() {
	# The password "*" matches nothing, but unlike "!" lets sshd accept keys without PAM.
	# The default ids begin at 999, which owns the data of many containers without having an account.
	id "$1" >/dev/null 2>&1 || useradd -r -m -U -s /bin/sh -p '*' \
		-K SYS_UID_MIN=700 -K SYS_UID_MAX=779 -K SYS_GID_MIN=700 -K SYS_GID_MAX=779 "$1" || exit
	# Root does not write into another account's home, where a link could lead anywhere.
	if [ "$(id -u)" = "$(id -u "$1")" ]; then
		sh -c "$add_key" sh "$2" "$3"
	else
		su -s /bin/sh -c "$add_key" "$1" sh "$2" "$3"
	fi || exit
}
