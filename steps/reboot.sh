#!/bin/sh
# The phases of reboot.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

# Print why a reboot is needed, or nothing.
reason() {
	local booted
	booted=$(sed -n 's/^btime //p' /proc/stat)
	if [ -e /run/reboot-required ]; then
		sort -u /run/reboot-required.pkgs 2>/dev/null | paste -sd ' ' | facts packages-ask packages | grep . || fact some-package-asks
	elif ! systemd-detect-virt -qc; then
		find /boot -maxdepth 1 -type f -name 'vmlinuz-*' -newerct "@$booted" -printf '%f\n' | head -n 1 | facts new-kernel file
	fi
}

# Print why this host cannot boot without a person, or nothing. The check updates has the same function,
# with its own wording.
boot_passphrase() {
	local name device key options
	if [ -e /etc/crypttab ] && [ ! -r /etc/crypttab ]; then
		fact passphrase-possible
		return
	fi
	grep -s '^\s*[^#[:space:]]' /etc/crypttab | while read -r name device key options; do
		case ${key:-none},$options, in
		*,noauto,*) continue ;;
		*,keyscript=*decrypt_keyctl,* | *,tpm2-pin=[yt1]*) ;;
		*,tpm2-device=* | *,keyscript=*) continue ;;
		none,* | -,*) ;;
		*) continue ;;
		esac
		# Only root can ask whether Clevis unlocks this very disk.
		if command -v clevis-luks-list >/dev/null &&
			{ [ "$(id -u)" != 0 ] || clevis luks list -d "$(findfs "$device")" 2>/dev/null | grep -q .; }; then
			continue
		fi
		if [ ! -e "/etc/cryptsetup-keys.d/$name.key" ]; then
			fact disk-passphrase disk="$name"
		fi
	done
	# Alpine and Arch name their encrypted disks elsewhere, and people unlock some by hand. A container sees those of its host.
	for device in $(set +f && grep -ls '^CRYPT-LUKS' /sys/block/dm-*/dm/uuid); do
		name=$(cat "${device%/*}/name")
		if [ -e "/dev/mapper/$name" ] && ! awk '{ print $1 }' /etc/crypttab 2>/dev/null | grep -qxFe "$name"; then
			fact disk-not-in-crypttab disk="$name"
		fi
	done
	# A dataset whose key is not loaded, such as a received backup, is not needed now either.
	if [ -e /sys/module/zfs ] && zfs list -H -o keylocation,keystatus 2>/dev/null | grep -q '^prompt\savailable'; then
		fact zfs-passphrase
	fi
}

guests_unit=/etc/systemd/system/opsdeck-guests.service
guests_link=/etc/systemd/system/multi-user.target.wants/opsdeck-guests.service

# Print the numbers of the running guests, separated by commas. This fails while pve-cluster restarts.
running_guests() {
	local containers machines
	containers=$(pct list) && machines=$(qm list) || return
	{
		echo "$containers" | awk '$2 == "running" { print $1 }'
		echo "$machines" | awk 'NF > 3 && $(NF - 3) == "running" { print $1 }'
	} | grep -x '[0-9]\+' | paste -sd ,
}

# Let the next boot start $guests, by a unit that removes itself. The server cannot
# do that, because it may need one of them to reach this node.
remember_guests() {
	[ -n "$guests" ] || return 0
	printf '%s\n' '[Unit]' 'Description=opsdeck: start the guests that ran before the reboot' \
		After=pve-guests.service '' '[Service]' Type=oneshot KillMode=process \
		"ExecStart=/bin/rm -f $guests_unit $guests_link" \
		"ExecStart=-/usr/bin/pvenode startall --force 1 --vms $guests" >$guests_unit
	ln -sf $guests_unit $guests_link
	sync $guests_unit "${guests_unit%/*}" "${guests_link%/*}"
	fact guests-remembered guests="$guests"
}

# Print the number of votes that the node's cluster has now, or 0.
cluster_votes() {
	corosync-quorumtool -s 2>/dev/null | awk '/^Total votes:/ { n = $3 } END { print n + 0 }'
}

# Print "COUNT CLUSTER" for the nodes that are connected to the quorum device on this host.
device_voters() {
	corosync-qnetd-tool -l 2>/dev/null | awk '$1 == "Cluster" { name = $2 } $1 == "Node" { n[name]++ }
		END { for (name in n) print n[name], name }' | tr -d '":' | sort
}

# True if a vote is missing that was there when the job began. An earlier step may have stopped corosync on purpose.
has_lost_vote() {
	local before votes
	before=$(old votes) votes=$(cluster_votes)
	if among "$earlier" unit && [ "$votes$(device_voters)" = 0 ]; then
		return 1
	fi
	[ "$votes" -lt "${before:-0}" ] || { [ -n "$(old voters)" ] && [ "$(device_voters)" != "$(old voters)" ]; }
}

backup_programs='restic|borg|borg2|borgbackup|borgmatic|pg_dump|pg_dumpall|pg_basebackup|mysqldump|mariadb-dump|mariabackup|mariadb-backup|xtrabackup|mongodump'

# Print "UID PROGRAM" for a backup or a dump that is running, if possible one of root's. A mounted repository never ends by itself,
# and a zombie has no arguments. Any account can start a set-uid program under such a name.
running_backup() {
	local process
	for process in $( (set +f && grep -lsxE "Name:\s($backup_programs)" /proc/[0-9]*/status) | sed 's,/status$,,'); do
		if grep -qs . "$process/cmdline" && ! grep -qszx mount "$process/cmdline" && [ ! -u "$process/exe" ]; then
			awk '$1 == "Name:" { name = $2 } $1 == "Uid:" { print $2, name }' "$process/status" 2>/dev/null || true
		fi
	done | sort -n | sed 1q
}

# find_obstacle END: set $obstacle to the reason why the host cannot reboot now. If there is none, set $guests.
# The backup of another account counts only until END, or that account could prevent every reboot.
find_obstacle() {
	local task backup
	task=$(copying_task "$locking_tasks") obstacle='' guests=''
	task=${task:-$(backup_server_task)} backup=$(running_backup)
	if [ -n "$task" ]; then
		obstacle=$(fact task-still-running task="$task")
	elif [ -n "$backup" ] && { [ "${backup% *}" = 0 ] || [ "$now" -lt "$1" ]; }; then
		obstacle=$(fact backup-still-running program="${backup#* }")
	elif has_lost_vote; then
		obstacle=$(fact vote-missing)
	elif is_node && ! guests=$(running_guests 2>/dev/null); then
		obstacle=$(fact guests-unknown)
	fi
}

# During the earlier steps, a backup may have begun, or the cluster may have lost a vote that the server
# has counted. Wait, since a refusal would roll those steps back.
await_safe_moment() {
	local end obstacle
	read_clock
	end=$((now + 3300 * 100))
	while find_obstacle $end && [ -n "$obstacle" ]; do
		[ "$now" -lt $end ] || refuse "$obstacle"
		sleep 2
		[ ! -h "$dir/../verdict" ] || refuse stopped-before-reboot
		read_clock
	done
}

# ---- phases

# The approved state lists the clusters that use this quorum device, since their nodes may not be watched.
do_state() {
	need_root
	[ -d /run/systemd/system ] || refuse no-systemd
	if systemctl -q is-active opsdeck.service && [ "$(systemctl is-enabled opsdeck.service)" != enabled ]; then
		refuse server-not-enabled
	fi
	need_idle_node
	# A guest may be restarted with its node, earlier in the same change. With if-needed, a boot
	# since the review does no harm.
	if [ "$object" = now ] && { is_node || ! systemd-detect-virt -q; }; then
		echo "boot $(cat /proc/sys/kernel/random/boot_id)"
	fi
	boot_passphrase | sed 's/^/attended /'
	cluster_votes | sed '/^0$/d; s/^/votes /'
	device_voters | sed 's/^/voters /'
}

show_guests() {
	case $(grep -qs '^[a-z]*:' /etc/pve/ha/resources.cfg && grep -s '^ha:' /etc/pve/datacenter.cfg) in
	*shutdown_policy=migrate*)
		fact ha-migrates
		fact other-guests-restart
		;;
	*shutdown_policy=failover*)
		fact ha-fails-over
		fact other-guests-restart
		;;
	*) fact guests-restart ;;
	esac
	fact onboot-guests
}

do_show() {
	local why count cluster
	why=$(reason)
	case $object:$why:$earlier in
	if-needed::) fact not-needed ;;
	if-needed::*) fact not-needed-yet ;;
	*:?*:*) fact needed why="$why" ;;
	esac
	old voters | while read -r count cluster; do
		if [ "$count" = 1 ]; then
			fact cluster-may-stop cluster="$cluster"
		else
			fact vote-lost cluster="$cluster"
		fi
	done
	if is_node; then
		show_guests
	fi
	if [ -d /var/log/proxmox-backup/tasks ]; then
		fact waits-for-tasks
	fi
	running_backup | cut -d ' ' -f 2 | facts waits-for-backup program
	if systemctl -q is-active opsdeck.service; then
		fact bastion
	fi
	old attended | facts attended why
}

# A program can delay the shutdown, so /run/opsdeck-reboot tells the server that it is pending.
do_apply() {
	local why guests
	why=$(reason)
	if [ "$object" = if-needed ] && [ -z "$why" ]; then
		fact reboot-skipped
		return
	fi
	await_safe_moment
	remember_guests
	: >/run/opsdeck-reboot
	if ! systemctl reboot; then
		rm -f /run/opsdeck-reboot $guests_unit $guests_link || return
		refuse reboot-refused
	fi
	echo "$why" | facts reboots-since why | grep . || fact reboots
}
