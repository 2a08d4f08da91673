#!/bin/sh
# shellcheck shell=dash
# embed: verbatim
# Defines open_cache, for results that would be too expensive to work out at every sweep.

# Set $cache to a private directory of the present account, and remove its old entries. Many service
# accounts cannot write to their home directory, so it is in /var/tmp. Its name is random, because
# another account could take a fixed name first.
open_cache() {
	local parent="${TMPDIR:-/var/tmp}" x='[A-Za-z0-9]'
	cache=$(find "$parent/" -maxdepth 1 -name "opsdeck-cache.$x$x$x$x$x$x" \
		-type d -user "$(id -u)" -perm 700 2>/dev/null | sort | head -n 1)
	if [ -z "$cache" ]; then
		cache=$(mktemp -d "$parent/opsdeck-cache.XXXXXX") || return
	fi
	# If the directory is deleted, any account can take its name, so use it through descriptor 7. On
	# another file system, such as FUSE, its owner could be forged.
	command exec 7<"$cache/." || return
	if [ "$(stat -Lc %u:%a:%d /proc/self/fd/7)" != "$(id -u):700:$(stat -c %d "$parent/")" ] ||
		[ "$(readlink /proc/self/fd/7)" != "$(readlink -f "$parent")/${cache##*/}" ]; then
		return 1
	fi
	cache=/proc/self/fd/7/.
	find "$cache" -type f -mtime +60 -exec rm -f {} +
}
