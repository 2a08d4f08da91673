#!/bin/sh
# Finds the arrays that exist now.
[ -e /proc/mdstat ] || exit 0
awk '/^md/ && $2 == ":" { print $1 }' /proc/mdstat | while read -r array; do
	item md_arrays "$array"
done
