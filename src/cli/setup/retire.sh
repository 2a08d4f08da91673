#!/bin/sh
# Defines `describe`, `stop_server` and `retire`, the stages of `opsdeck setup --retire`. It follows
# remove.sh and logins.sh. retire.c sets $repo and $state, and passes the keys and secrets that
# serve.yml names as arguments.
# shellcheck disable=SC2154,SC2034,SC2016,SC3043 # dash has local
settings=/etc/opsdeck
server_ssh=/var/lib/opsdeck/.ssh

# is_within PATH DIRECTORY
is_within() {
	case $(realpath -m -- "$1")/ in
	"$(realpath -m -- "$2")"/*) return 0 ;;
	*) return 1 ;;
	esac
}

# Succeed if the gate is also installed for another server, which watches this machine.
gate_is_shared() {
	[ -n "$(find "$lib" -maxdepth 1 -name 'login.*' ! -name login.opsdeck 2>/dev/null)" ]
}

# Print the accounts to remove. Versions without a gate ran the bastion's checks as opsdeck-read and
# opsdeck-apply. If these have keys, they are the logins of another server.
needless_accounts() {
	local login
	if gate_is_shared; then
		return 0
	fi
	for login in opsdeck-check opsdeck-exec opsdeck-jump opsdeck-read opsdeck-apply; do
		has_account $login || continue
		case $login in
		*-read | *-apply) as_login $login 'test -s ~/.ssh/authorized_keys' || echo $login ;;
		*) echo $login ;;
		esac
	done
}

# require_no_data DIRECTORY: fail if the ops repo or the store would be removed with it.
require_no_data() {
	local data
	for data in "$repo" "$state"; do
		if is_within "$data" "$1"; then
			fail "$data would be removed with $1: move it, and change $settings/serve.yml"
		fi
	done
}

require_no_obstacle() {
	local path login
	for path in $settings $server_ssh $paths; do
		require_no_data "$path"
	done
	for login in $(needless_accounts); do
		path=$(passwd_field "$login" 6)
		[ "${path##*/}" != "$login" ] || require_no_data "$path"
	done
	if [ -e $settings/pg_service.conf ]; then
		fail 'this bastion is a site: run `sudo opsdeck site leave`'
	fi
	if [ -n "$(ls -A /var/lib/opsdeck-host/waiting 2>/dev/null)" ]; then
		fail 'a change to this machine still waits for its confirmation or rollback: see `opsdeck proposal list`'
	fi
}

# is_setting PATH: succeed if it is directly in $settings.
is_setting() {
	[ "$(realpath -m -- "${1%/*}/")" = "$(realpath -m $settings)" ]
}

# own_settings PATH...: print the names of the files in $settings that opsdeck has made or serve.yml
# names, apart from serve.yml itself.
own_settings() {
	local path
	printf '%s\n' sudoers ssh_config
	for path in $settings/read $settings/apply "$@"; do
		if is_setting "$path" && [ ! -d "$path" ]; then
			printf '%s\n' "${path##*/}" "${path##*/}.pub"
		fi
	done
}

describe() {
	local path
	require_no_obstacle
	echo 'This stops the server for good, so it sends no more alarms. It removes:'
	echo "  the settings, SSH keys and secrets of channels in $settings"
	echo "  /etc/sudoers.d/opsdeck and $server_ssh, which give access to the ops repo"
	if ! gate_is_shared; then
		echo "  this machine's gate and runner, with their sudoers file, old copies of files and named secrets"
	fi
	needless_accounts | sed 's/^/  the account /'
	echo 'This stays:'
	printf '  %s\n' "$repo, the ops repo, and all its clones" "$state, the store with the history" \
		'the account opsdeck, without a shell, and the group opsdeck-viewers, which own these two' \
		'the accounts of people and agents, with their files in ~/.local/state/opsdeck'
	if gate_is_shared; then
		echo "  $lib and its accounts, with which another server watches this machine"
	fi
	for path in "$@" /var/lib/opsdeck-data "$repo".old*; do
		if [ -e "$path" ] && { [ -h "$path" ] || ! is_setting "$path"; }; then
			printf '  %s\n' "$(realpath -- "$path")"
		fi
	done
	find $settings/ -mindepth 1 -maxdepth 1 -printf '%f\n' |
		grep -vxF -e serve.yml -e "$(own_settings "$@")" | sed "s|^|  $settings/|"
	echo 'To keep the settings too, first run `sudo opsdeck server backup FILE`.'
}

stop_server() {
	require_no_obstacle
	if [ -d /run/systemd/system ]; then
		systemctl disable --quiet --now opsdeck.service || exit
	elif [ -n "$(threads_of opsdeck)" ]; then
		fail 'the account opsdeck still has processes: stop the server'
	fi
	if has_account opsdeck; then
		set_shell opsdeck /usr/sbin/nologin >/dev/null || exit
		end_jobs opsdeck || fail 'cannot end the processes of the account opsdeck'
	fi
}

remove_gate() {
	local notes
	if gate_is_shared && [ ! -e "$lib/login.opsdeck-read" ]; then
		return 0
	fi
	as_root=yes read_login=opsdeck own_accounts=$(needless_accounts)
	notes=$(uninstall) || exit
	printf '%s\n' "$notes" | sed -n 's/^opsdeck:note /This is left: /p; s/^opsdeck:kept /This is kept: /p'
}

retire() {
	require_no_obstacle
	rm -rf --one-file-system /etc/sudoers.d/opsdeck $server_ssh || exit
	remove_gate
	# serve.yml goes last, so that a run that has failed can be repeated.
	own_settings "$@" | (cd $settings && xargs -d '\n' rm -f --) || exit
	rm $settings/serve.yml || exit
	rmdir $settings 2>/dev/null || find $settings/ -mindepth 1 -maxdepth 1 -printf 'This is left: %p\n'
	echo 'The bastion is retired. If a git remote knows its deploy key, revoke that key there.'
	echo '`sudo apt purge opsdeck` removes the program, the rest of /etc/opsdeck and a store in /var/lib/opsdeck, but not the ops repo.'
}
