#!/bin/sh
# What upgrades and reboots need to know about a node of Proxmox VE.

is_node() {
	[ -x /usr/bin/pveversion ]
}

# These tasks are mostly short, but a reboot during one leaves its guest locked, so that it does not start.
# shellcheck disable=SC2034
locking_tasks='(qm|vz)(snapshot|delsnapshot|rollback|create)'

# copying_task PATTERN: print the type of a running task that copies a guest's data, or matches the pattern.
# The list also has tasks that have died. vzdump's lock would not do, since any account can take it.
copying_task() {
	local list=/var/log/pve/tasks/active pid started type identity=''
	is_node && [ -f $list ] || return 0
	sed -En 's/^UPID:[^:]+:([0-9A-F]{8}):([0-9A-F]{8,9}):[^:]+:(vzdump|(q|vz)migrate|(qm|vz)(restore|clone)|qmmove|move_volume'"${1:+|$1}"'):\S* 0$/\1 \2 \3/p' $list |
		while read -r pid started type; do
			if identify $((0x$pid)) && [ "${identity%:*}" = $((0x$pid)):$((0x$started)) ]; then
				echo "$type"
				break
			fi
		done
}

need_idle_node() {
	local task
	task=$(copying_task '')
	if [ -n "$task" ]; then
		refuse "the task $task is running on this node: try again when it has ended, or stop it in Proxmox"
	fi
}
