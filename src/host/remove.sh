#!/bin/sh
# Takes all that opsdeck has installed off a host, and prints a line "opsdeck:left TEXT" for each thing that stays.
# It follows logins.sh. remove.c sets $accounts to opsdeck's own, $shared to other logins that have the server's keys,
# $comments to those of the keys, and $paths to the files and folders. Without $as_root, only keys are removed.
# shellcheck disable=SC2154,SC2016
left() { echo "opsdeck:left $*"; }

if [ "$(ls -A /var/lib/opsdeck-host/waiting 2>/dev/null)" ]; then
	echo 'a change still waits for its confirmation or rollback there' >&2
	exit 1
fi

# On a bastion, the accounts belong to its own server.
[ ! -e /etc/opsdeck/serve.yml ] || shared="$shared $accounts" accounts=''

for login in $shared; do
	id "$login" >/dev/null 2>&1 || continue
	as_login "$login" 'rm -f "$HOME/.opsdeck-sudo-refused"'
	if [ -e /etc/pve/corosync.conf ] && as_login "$login" 'readlink "$HOME/.ssh/authorized_keys" | grep -q ^/etc/pve/'; then
		grep -qs " ${comments%% *}\$" /etc/pve/priv/authorized_keys &&
			left "the server's keys in /etc/pve/priv/authorized_keys, which all nodes of the cluster share"
		continue
	fi
	for comment in $comments; do
		as_login "$login" "$set_key" '' '' "$comment" '' >/dev/null || left "the key $comment in the authorized_keys of $login"
	done
done

for path in $paths; do
	[ -z "$as_root" ] || rm -rf "$path"
	if [ -e "$path" ] || [ -h "$path" ]; then left "$path"; fi
done
[ -z "$as_root" ] || [ ! -d /run/systemd/system ] || systemctl daemon-reload

for login in $accounts; do
	id "$login" >/dev/null 2>&1 || continue
	if [ "$as_root" ]; then
		home=$(as_login "$login" 'rm -rf "$HOME/.ssh"; echo "$HOME"')
		end_sessions "$login"
		# Only the home that the enrolment has made: an account that was there before may have any.
		case $home in */"$login") userdel -f -r "$login" ;; *) userdel -f "$login" ;; esac
	fi 2>/dev/null
	! id "$login" >/dev/null 2>&1 || left "the account $login"
done
echo opsdeck:done
