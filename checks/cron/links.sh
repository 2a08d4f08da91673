#!/bin/sh
# Prints "LINK -> TARGET" for each link in cron's directories. The target is not opened,
# because another account may control it. BusyBox's find has no -printf.

find /etc/cron.d/ /etc/cron.hourly/ /etc/cron.daily/ /etc/cron.weekly/ /etc/cron.monthly/ \
	/etc/periodic/ -type l | while IFS= read -r link; do
	printf '%s -> %s\n' "$link" "$(readlink "$link")"
done
