#!/bin/sh
# let_in LOGIN KEY LINE: create the account if it is missing, and let the key log in to it.
# install.c sets $add_key to the text of add_key.sh.
# shellcheck disable=SC2154
PATH=/usr/sbin:/usr/bin:/sbin:/bin

let_in() {
	# The password "*" matches nothing, but unlike "!" lets sshd accept keys without PAM.
	id "$1" >/dev/null 2>&1 || useradd -r -m -U -s /bin/sh -p '*' "$1" || exit
	# Root does not write into another account's home, where a link could lead anywhere.
	if [ "$(id -u)" = "$(id -u "$1")" ]; then
		sh -c "$add_key" sh "$2" "$3"
	else
		su -s /bin/sh -c "$add_key" "$1" sh "$2" "$3"
	fi || exit
}
