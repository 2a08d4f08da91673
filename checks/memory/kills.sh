#!/bin/sh
# Prints what is known about processes that the kernel has killed for lack of memory:
#
#   total COUNT      the kills on this host
#   shared COUNT     instead, if the count includes the other containers of the same machine
#   in COUNT NAME    the kills in a unit or guest since it was started
#   restarted COUNT NAME   a service that has just been restarted after a crash, and how often
#
# A restart resets the count of a unit, which is why restarts are listed. The kernel's log would name
# the victim, but only root can read it, and nobody in a container.

# With version 2 of cgroups, only the root cgroup of a container has memory.events.
counter=/proc/vmstat label=total
if [ -e /sys/fs/cgroup/memory.events ]; then
	counter=/sys/fs/cgroup/memory.events
elif [ -e /run/systemd/container ]; then
	label=shared
fi
line=$(grep '^oom_kill ' $counter) || exit
echo "$label ${line#* }"
if [ "${line#* }" = 0 ]; then
	exit
fi

if [ -d /sys/fs/cgroup/memory ]; then
	root=/sys/fs/cgroup/memory file=memory.oom_control
else
	root=/sys/fs/cgroup file=memory.events
fi
cd $root || exit 0
grep -sH '^oom_kill [1-9]' ./*.slice/*.service/$file ./*.slice/*.slice/*.service/$file qemu.slice/*/$file lxc/*/$file |
	while read -r path count; do
		printf 'in %s %s\n' "$count" "${path%/*}"
	done

# Asking systemd is costly, so ask only about the services that were started in the last two minutes.
set -f
started=$(find /run/systemd/units -name 'invocation:*.service' ! -name '*:user[@-]*' -mmin -2 -printf '%f\n' 2>/dev/null)
for link in $started; do
	set -- "$@" "${link#invocation:}"
done
if [ $# != 0 ]; then
	systemctl show -p NRestarts,Id -- "$@" | awk -v RS= -F '[=\n]' '
		{ value[$1] = $2; value[$3] = $4 }
		value["NRestarts"] > 0 { print "restarted", value["NRestarts"], value["Id"] }'
fi
