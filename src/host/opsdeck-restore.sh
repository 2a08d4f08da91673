#!/bin/sh
# shellcheck shell=dash
# embed: verbatim

# opsdeck-restore ACCOUNT SECONDS PROGRAM [ARGUMENT...]
#
# Run the program under the account, so that it can write only below the present directory. It finds
# that directory as /dev/restore, even if those above are closed to it. A forged snapshot can make
# restic or borg write outside the target, through a link or a name with "..".
#
# The step type backup starts this as process 1 of new mount and PID namespaces. So no link in /proc
# leads to a writable mount, and no process outlives it. The installed file begins with as_account.sh.
set -efu

# Make the directory "dev", a /dev without disks.
make_devices() {
	local name
	mkdir dev
	mount -nc -t tmpfs -o mode=755,size=64k restore dev
	for name in null zero random urandom; do
		touch dev/$name
		mount -nc --bind /dev/$name dev/$name
	done
	ln -s /proc/self/fd dev/fd
	mkdir dev/restore
	mount -nc --bind . dev/restore
}

# Make all other mounts read-only. One that is covered by another cannot be changed, nor reached.
close_mounts() {
	local points point options
	points=$(cut -d ' ' -f 5 /proc/self/mountinfo | sed 's/\\/\\0/g' | sort -u)
	printf '%s\n' "$points" | while IFS= read -r point; do
		case $point in
		/dev/restore) options=nosuid,nodev,noexec ;;
		/dev/*) options=ro,nosuid ;;
		*) options=ro,nosuid,nodev ;;
		esac
		point=$(printf %b "$point")
		if ! mount -nc -o "remount,bind,$options" "$point" 2>/dev/null && [ -w "$point" ]; then
			echo "cannot make $point read-only for the restore" >&2
			exit 125
		fi
	done
}

# A read-only mount does not keep anybody from writing to a FIFO, so no restored link may be followed.
# An old kernel or mount program ignores the option silently. The exit status is then 78.
forbid_links() {
	ln -s / /dev/restore/probe
	mount -nc -o remount,bind,nosuid,nodev,noexec,nosymfollow /dev/restore || exit 78
	[ ! -e /dev/restore/probe ] || exit 78
}

if [ $$ != 1 ] || [ $# -lt 3 ]; then
	echo 'opsdeck-restore is a part of the step type backup' >&2
	exit 125
fi

# If memory runs out, the kernel should end the restore, and not a service.
echo 1000 >/proc/self/oom_score_adj
make_devices
mount -nc --move dev /dev
close_mounts
forbid_links
# The inherited descriptor belongs to a mount that is still writable.
exec </dev/null
account=$1 seconds=$2
shift 2
set +e
as_account "$account" "$seconds" env TMPDIR=/dev/restore/tmp nice -n 10 "$@"
