#!/bin/sh
# Finds the shortest mount point of each btrfs file system.
command -v btrfs >/dev/null || exit 0
findmnt -nr -t btrfs -o SOURCE,TARGET | awk '
	{ sub(/\[.*/, "", $1) } # the subvolume
	!($1 in shortest) || length($2) < length(shortest[$1]) { shortest[$1] = $2 }
	END { for (device in shortest) print shortest[device] }
' | sort | while read -r target; do
	item btrfs "$target"
done
