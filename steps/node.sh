#!/bin/sh
# What upgrades and reboots need to know about Proxmox VE and Proxmox Backup Server.

is_node() {
	[ -x /usr/bin/pveversion ]
}

# These tasks are mostly short, but a reboot during one leaves its guest locked, so that it does not start.
# shellcheck disable=SC2034
locking_tasks='(qm|vz)(snapshot|delsnapshot|rollback|create)'

# Copy the type of the first task that still runs from lines "PID STARTED TYPE". Proxmox's lists also have tasks that have died.
first_live_task() {
	local pid started type identity=''
	while read -r pid started type; do
		if identify $((0x$pid)) && [ "${identity%:*}" = $((0x$pid)):$((0x$started)) ]; then
			echo "$type"
			break
		fi
	done
}

# copying_task PATTERN: print the type of a running task that copies a guest's data, or matches the pattern.
# vzdump's lock would not do, since any account can take it.
copying_task() {
	local list=/var/log/pve/tasks/active
	is_node && [ -f $list ] || return 0
	sed -En 's/^UPID:[^:]+:([0-9A-F]{8}):([0-9A-F]{8,9}):[^:]+:(vzdump|(q|vz)migrate|(qm|vz)(restore|clone)|qmmove|move_volume'"${1:+|$1}"'):\S* 0$/\1 \2 \3/p' $list |
		first_live_task
}

# Print the type of a running task of Proxmox Backup Server, other than a console. Those that have ended have a status.
backup_server_task() {
	local list=/var/log/proxmox-backup/tasks/active
	[ -f $list ] || return 0
	sed -En '/:termproxy:/!s/^UPID:[^:]+:([0-9A-F]{8}):([0-9A-F]{8,9}):[^:]+:[^:]+:([a-z_-]+):\S*$/\1 \2 \3/p' $list | first_live_task
}

need_idle_node() {
	local task
	task=$(copying_task '')
	[ -z "$task" ] || refuse node-task-running task="$task"
}
