#!/bin/sh
# The phases of reboot.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

# Print why a reboot is needed, or nothing.
reason() {
	local booted
	booted=$(sed -n 's/^btime //p' /proc/stat)
	if [ -e /run/reboot-required ]; then
		# shellcheck disable=SC2046 # a list of words
		echo "packages ask for it:" $(sort -u /run/reboot-required.pkgs 2>/dev/null) | sed 's/:$//'
	elif ! systemd-detect-virt -qc; then
		find /boot -maxdepth 1 -type f -name 'vmlinuz-*' -newerct "@$booted" -printf '%f is new\n' | head -n 1
	fi
}

# ---- phases

# No check counts the vote of a quorum device, so the approved state lists the clusters that use it.
do_state() {
	need_root
	[ -d /run/systemd/system ] || refuse "this host does not run systemd: use a command step"
	if systemctl -q is-active opsdeck.service; then
		refuse "opsdeck's server runs here, and could not verify it: reboot this host by hand"
	fi
	echo "boot $(cat /proc/sys/kernel/random/boot_id)"
	corosync-qnetd-tool -l 2>/dev/null | awk '$1 == "Cluster" { name = $2 } $1 == "Node" { n[name]++ }
		END { for (name in n) print "voters", n[name], name }' | tr -d '":' | sort
}

do_show() {
	local why count cluster guests
	why=$(reason)
	case $object:$why:$earlier in
	if-needed::) echo "note nothing asks for a reboot now" ;;
	if-needed::*) echo "note nothing asks for a reboot now, but the earlier steps may" ;;
	*:?*:*) echo "note $why" ;;
	esac
	old voters | while read -r count cluster; do
		if [ "$count" = 1 ]; then
			echo "warn the cluster $cluster has only one node connected to this quorum device, and MAY STOP"
		else
			echo "warn the cluster $cluster loses the vote of this quorum device for a while"
		fi
	done
	guests=$(find /etc/pve/qemu-server/ /etc/pve/lxc/ -name '*.conf' 2>/dev/null | wc -l)
	if [ "$guests" != 0 ]; then
		echo "warn its $guests guests go down with it; only those with onboot start again"
	fi
	if grep -qs '^[^#]\S*\s\+\S\+\s\+\(none\|-\)\(\s\|$\)' /etc/crypttab; then
		echo "warn an encrypted disk may wait for its passphrase"
	fi
}

# A program can delay the shutdown, so /run/opsdeck-reboot tells the server that it is pending.
do_apply() {
	local why
	why=$(reason)
	if [ "$object" = if-needed ] && [ -z "$why" ]; then
		echo "not rebooted: nothing asks for it"
		return
	fi
	: >/run/opsdeck-reboot
	if ! systemctl reboot; then
		rm /run/opsdeck-reboot || return
		refuse "systemd refuses to reboot"
	fi
	echo "it reboots${why:+: $why}"
}
