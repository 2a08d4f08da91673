#!/bin/sh
# Takes all that opsdeck has installed off a host, and prints a note for each thing that stays. It
# follows logins.sh. remove.c sets $paths to the files and directories, and $over_ssh unless this is
# the server's machine. Without $as_root, only the login's own keys and gate are removed.
# $other_rules is the sudoers file for a bastion that is still watched in another way.
# shellcheck disable=SC2154,SC2016,SC3043 # dash and BusyBox ash have local

data_dir=/var/lib/opsdeck-data
first_ca=/etc/pve/priv/opsdeck-first-ca.pem

remove_keys() {
	if ! has_account "$1" || is_own_account "$1"; then
		return 0
	fi
	if has_cluster_keys "$1" && [ -n "$root_nodes" ]; then
		if grep -qs ' opsdeck-read$' "$cluster_keys"; then
			note "the server's keys in $cluster_keys, which it still needs for $root_nodes"
		fi
	elif ! set_lines "$1" ''; then
		note "any keys of the server in the authorized_keys of $1"
	fi
}

# The operator may have installed opsdeck itself below ~/.local, so name each file.
remove_home_gate() {
	as_login "$1" 'cd || exit
		rm -f .opsdeck-sudo-refused
		cd .local/lib/opsdeck || exit
		rm -f list list-root opsdeck-gate gate-read gate-apply
		cd || exit
		rmdir -p .local/lib/opsdeck' 2>/dev/null
}

# If the gate stays installed for other logins, keep only their rules in its sudoers file.
remove_rules() {
	local file=/etc/sudoers.d/zz-opsdeck
	if [ ! -e $file ]; then
		return 0
	fi
	printf %s "$other_rules" >$file.new || return
	chmod 440 $file.new || return
	mv $file.new $file
}

# Any account can make a directory with such a name, so each is removed with its owner's rights.
# What its owner cannot remove is not ours.
remove_caches() {
	local cache status deadline=$(($(date +%s) + 20))
	for cache in /var/tmp/opsdeck-cache.??????; do
		[ "$(date +%s)" -lt $deadline ] || break
		status=$(stat -c '%u %A' "$cache" 2>/dev/null) || continue
		if [ "${status#* }" = drwx------ ]; then
			timeout 20 "$lib/opsdeck-as" "${status% *}:65534" rm -rf "$cache" >/dev/null 2>&1
		fi
	done
}

remove_drill() {
	if [ -e /var/lib/opsdeck-drill/current ]; then
		systemctl stop opsdeck-drill 2>/dev/null
		"$lib/opsdeck-drill" clean || note 'the containers opsdeck-drill-* and their network'
	fi
}

remove_installation() {
	local login had_drop_in='' drop_in=/etc/systemd/system/cron.service.d/zz-opsdeck.conf
	[ ! -e $drop_in ] || had_drop_in=yes
	case " $paths " in
	*" $lib "*)
		remove_caches
		remove_drill
		[ -e /etc/pve/corosync.conf ] || rm -f $first_ca
		;;
	esac
	# shellcheck disable=SC2086 # one word for each path
	rm -rf $paths
	rmdir "${drop_in%/*}" $data_dir 2>/dev/null
	remove_rules || note 'the rules of its logins in /etc/sudoers.d/zz-opsdeck'
	if [ -d /run/systemd/system ]; then
		systemctl daemon-reload
		# A restart of cron does not end its running jobs.
		if [ -n "$had_drop_in" ] && [ ! -e $drop_in ]; then
			systemctl try-restart cron.service || note "cron's option -L 15, until cron is restarted"
		fi
	fi
	if grep -qs "^$lib/" /etc/shells; then
		sed -i "\\|^$lib/|d" /etc/shells
	fi
	for login in $accounts; do
		remove_account "$login"
	done
}

if [ -n "$(ls -A /var/lib/opsdeck-host/waiting 2>/dev/null)" ]; then
	fail 'a change still waits for its confirmation or rollback there'
fi

accounts="$own_accounts opsdeck-jump"
if [ -n "$over_ssh" ] && [ -e "$lib/login.opsdeck" ]; then
	# The server on this machine uses the gate.
	paths="$lib/login.$read_login $lib/login.$apply_login"
elif [ -z "$over_ssh" ] && [ -e "$lib/login.opsdeck-read" ]; then
	# This machine is also watched over SSH.
	paths="$lib/login.$read_login" accounts=''
elif [ -e /etc/opsdeck/serve.yml ]; then
	# The server on this machine runs the checks with `from: bastion` as opsdeck-check.
	accounts="opsdeck-exec $accounts"
else
	accounts="opsdeck-check opsdeck-exec $accounts"
fi
# A server that was set up by a version without a gate runs its commands as the two logins.
if grep -qs '=(opsdeck-read)' /etc/sudoers.d/opsdeck; then
	for login in $own_accounts; do
		confine_account "$login" /bin/false ''
	done
	accounts=${over_ssh:+opsdeck-jump}
fi

if [ -n "$over_ssh" ]; then
	logins="$read_login $apply_login"
	if [ -n "$as_root" ]; then
		logins="$logins $(logins_with_keys)"
	fi
	for login in $(echo "$logins" | tr ' ' '\n' | sort -u); do
		remove_keys "$login"
	done
	remove_home_gate "${SUDO_USER:-$(id -un)}"
fi
if [ -n "$as_root" ]; then
	remove_installation
fi

for path in $paths; do
	if [ -e "$path" ] || [ -h "$path" ]; then
		note "$path"
	fi
done
if [ -e $data_dir ]; then
	echo "opsdeck:kept $data_dir, with copies of your data from updates and restores"
fi
if [ -e $first_ca ]; then
	echo "opsdeck:kept $first_ca, by which opsdeck knows the cluster on its other nodes"
fi
for path in "$(new_home opsdeck-)"*.old-*; do
	if [ -e "$path" ] || [ -h "$path" ]; then
		echo "opsdeck:kept $path, a home directory that the enrolment has moved away"
	fi
done
for login in $accounts; do
	if has_account "$login"; then
		note "the account $login"
	fi
done
echo opsdeck:done
