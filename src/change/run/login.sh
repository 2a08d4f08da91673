#!/bin/sh
# Prints systemd's state, whether systemd-logind will shut the host down within ten minutes or a
# reboot step has asked for that, and the age of process 1 in seconds. login.c reads it.

# started PID: its start time in 1/100 s, field 22 of proc_pid_stat(5). A container's /proc/uptime
# may be that of its host.
started() {
	# shellcheck disable=SC2046 # one word for each field
	set -- $(cat "/proc/$1/stat" 2>/dev/null)
	echo "${22:-0}"
}

echo "system-state=$(systemctl is-system-running 2>/dev/null)"
f=/run/systemd/shutdown/scheduled
at=$(sed -n 's/^USEC=\([0-9]*\)[0-9]\{6\}$/\1/p' $f 2>/dev/null)
[ -n "$at" ] && [ $((at - $(date +%s))) -le 600 ] && ! grep -q ^MODE=dry- $f &&
	echo shutdown=scheduled
# An older mark is that of a reboot that somebody has stopped.
[ -z "$(find /run/opsdeck-reboot -mmin -10 2>/dev/null)" ] || echo shutdown=scheduled
echo "system-age=$((($(started self) - $(started 1)) / 100))"
