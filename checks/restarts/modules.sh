#!/bin/sh
# Print the services that an update has left with old modules, and that have not been restarted since.
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin

while read -r unit invocation _; do
	if [ "$(systemctl show --value -p InvocationID -- "$unit")" = "$invocation" ] && systemctl -q is-active -- "$unit"; then
		echo "$unit"
	fi
done </run/opsdeck-old-modules
