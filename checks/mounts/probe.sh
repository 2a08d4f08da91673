#!/bin/sh
# Prints "MOUNTPOINT PROBLEM" for each network or FUSE mount that does not answer.
# The mount point is escaped as in /proc/self/mounts.

# The command lines of processes that SIGKILL could not end, each between two bars.
unkillable() {
	local file
	grep -ls '^ShdPnd:.*[13579bdf]..$' /proc/[0-9]*/status | while read -r file; do
		if grep -qs '^Name:.stat$' "$file"; then
			printf '|%s|' "$(tr '\0' ' ' <"${file%status}cmdline")"
		fi
	done
}

probe() {
	local path status error
	path=$(printf %b "$(printf %s "$1" | sed 's/\\/\\0/g')")
	# Do not add to a probe that is still stuck. It must not hold our output open either.
	case $stuck in
	*"|stat -f $path |"*) status=137 ;;
	*)
		timeout -s KILL 8 stat -f "$path" >/dev/null
		status=$?
		;;
	esac
	case $status in
	124 | 137) printf '%s hangs: it does not answer\n' "$1" ;;
	1)
		error=$(timeout -s KILL 8 stat -f "$path" 2>&1 >/dev/null)
		case ${error##*: } in
		Stale* | *'not connected' | *' is down' | *'timed out' | Input/output* | I/O*)
			printf '%s does not work: %s\n' "$1" "${error##*: }"
			;;
		esac
		;;
	esac
}

unset stuck
while read -r _ target type _; do
	case $target in
	/proc/* | /sys/* | /run/user/* | /tmp/.mount_*) continue ;;
	esac
	case $type in
	nfs | nfs4 | cifs | smb3 | ceph | 9p | virtiofs | afs | lustre | gfs2 | ocfs2 | fuse | fuseblk | fuse.*)
		stuck=${stuck-$(unkillable)}
		probe "$target" 2>/dev/null &
		;;
	esac
done </proc/self/mounts
wait
