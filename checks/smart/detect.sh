#!/bin/sh
# Finds the disks, except those behind a RAID controller, which need further options.
[ -x /usr/sbin/smartctl ] || exit 0
smartctl --scan | cut -d ' ' -f 1 | sort -u | while read -r disk; do
	case $disk in
	/dev/bus*) ;;
	/dev/*) item disks "$disk" ;;
	esac
done
