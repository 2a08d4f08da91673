#!/bin/sh
# Print the details of the services that are not inactive.
#
# systemd computes hundreds of properties for each, which is a large part of a sweep's cost. So keep the
# answer while all of them are active, and repeat it for up to 15 minutes, until one of these changes:
#
#   /run/systemd/units   when a unit starts or ends
#   /run/systemd         when systemd reloads its files
#   the others           when a unit is enabled, disabled or masked
#
# The states of the units do not depend on this, since list.sh asks for them each time.

show() {
	/usr/bin/systemctl show '*.service' --no-pager \
		-p Id,LoadState,ActiveState,SubState,Result,NRestarts,ExecMainStatus,ExecMainStartTimestamp,UnitFileState,TriggeredBy,Restart
}

# Leave no file in the home of a person.
if [ "${USER-}" != opsdeck-check ] || [ ! -d /run/systemd/units ]; then
	show
	exit
fi

kept=$HOME/shown-services kept_seconds=900
times=$(stat --printf '%z ' /run/systemd/units /run/systemd /run/systemd/system /run/systemd/system/*/ \
	/etc/systemd/system /etc/systemd/system/*/ 2>/dev/null)
read -r uptime _ </proc/uptime
key="$times$((${uptime%.*} / kept_seconds))"
if [ -n "$times" ] && [ -f "$kept" ]; then
	{ read -r line && [ "$line" = "$key" ] && exec cat; } <"$kept"
fi

shown=$(show) || exit
printf '%s\n' "$shown"
# From any other state, a unit can move on without a trace in these directories.
case $shown in
*ActiveState=[!a]* | *ActiveState=activating*) exit 0 ;;
esac
# The disk may be full.
if ! { printf '%s\n' "$key" "$shown" >"$kept.$$" && mv -f "$kept.$$" "$kept"; } 2>/dev/null; then
	rm -f "$kept.$$"
fi
