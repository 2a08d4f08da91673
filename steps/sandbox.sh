#!/bin/sh
# A root directory in which Compose reads files that nobody has approved, without rights and without a network.

scratch=/run/opsdeck-sandbox
root=$scratch/root

# Call this first in a phase that needs $scratch. It starts the phase again.
open_scratch() {
	need_namespace
	mkdir -p "$scratch"
	mount -t tmpfs -o mode=711,size=64m,nosuid,nodev scratch "$scratch"
}

mount_root() {
	mkdir -p "$root"
	mount -t tmpfs -o mode=755,size=512m,nosuid,nodev sandbox "$root"
	mkdir -p "$root$object" "$root/dev"
}

add_programs() {
	local path
	touch "$root/dev/null"
	mount --bind /dev/null "$root/dev/null"
	for path in /bin /sbin /lib /lib64 /usr/bin /usr/sbin /usr/lib /usr/lib64 /usr/libexec /usr/local/bin /usr/local/lib /usr/local/libexec; do
		mkdir -p "$root${path%/*}"
		if [ -h "$path" ]; then
			cp -P "$path" "$root$path"
		elif [ -d "$path" ] && mkdir "$root$path"; then
			mount --bind -o ro "$path" "$root$path"
		fi
	done
}

# confined COMMAND...: run it in $root.
# shellcheck disable=SC3045 # dash and BusyBox ash have -d
confined() (
	ulimit -d 1048576
	drop_root anybody 65533:65533 timeout -s KILL 30 env -i PATH="$PATH" HOME="${home:-/nonexistent}" unshare -n chroot "$root" -- "$@" </dev/null
)
