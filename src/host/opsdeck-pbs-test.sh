#!/bin/sh
# shellcheck shell=dash disable=SC2016
# embed: verbatim

# opsdeck-pbs-test
#
# On a Proxmox VE node, restore one guest's configuration from each Proxmox Backup Server storage,
# and discard it. The server verifies backups without decrypting them, so only a restore shows that
# the node has the right key. A test is repeated after a day, or after an hour if it has not passed.
# It can take longer than a sweep may, so it runs in the background, and a later call has its result.
#
# Each storage gets the line "NAME SINCE TRIED TESTED FAILURES OUTCOME VOLUME". The three times are
# those of the first attempt, the last attempt and the last success. FAILURES counts the restores
# that have failed since then. The outcome is one of these words:
#
#   passed    the configuration was restored from VOLUME
#   key       the node's key is missing or wrong
#   failed    the restore has failed for another reason
#   unlisted  the backups could not be listed
#   unused    the storage is not enabled on this node, or has no backup of its guests
set -u

states=/var/lib/opsdeck-backup-test/pbs
now=$(date +%s)

# Print the newest finished backup in the output of `pvesm list`; an unfinished one has the size 1.
# Only the guests of this node count, since other clusters may use the datastore with other keys.
newest_backup() {
	awk -v storage="$storage" -v guests="$(echo /etc/pve/qemu-server/* /etc/pve/lxc/*) " '
		index($1, storage ":") == 1 && $1 ~ /^[^:]*:backup\/(vm|ct)\/[0-9]+\/[-0-9T:]+Z$/ && $4 > 1 {
			split($1, part, "/")
			file = (part[2] == "vm" ? "qemu-server" : "lxc") "/" part[3] ".conf "
			if (index(guests, file) && part[4] > time) {
				time = part[4]
				newest = $1
			}
		}
		END { print newest }'
}

restore_configuration() {
	local errors
	if errors=$(timeout -k 10 300 pvesm extractconfig "$volume" 2>&1 >/dev/null); then
		outcome=passed tested=$now failures=0
		return
	fi
	failures=$((failures + 1))
	case $errors in
	*'wrong key'* | *'missing key'* | *'no encryption key file'* | *'nable to decrypt'*) outcome=key ;;
	*) outcome=failed ;;
	esac
}

test_storage() {
	local listing
	if listing=$(timeout -k 10 300 pvesm list "$storage" --content backup 2>&1); then
		volume=$(printf '%s\n' "$listing" | newest_backup)
	elif printf '%s\n' "$listing" | grep -Eq "^storage '$storage' is (disabled|not available on node)"; then
		volume=''
	else
		# A server that is switched off must not end the alarm about a failed restore.
		if [ "$failures" = 0 ]; then
			outcome=unlisted
		fi
		return
	fi
	if [ -n "$volume" ]; then
		restore_configuration
	else
		outcome=unused since=$now failures=0
	fi
}

is_due() {
	local pause=3600
	if [ "$outcome" = passed ]; then
		pause=86400
	fi
	[ $((now - tried)) -ge $pause ] || [ "$tried" -gt "$now" ]
}

load_state() {
	since=$now tried=0 tested=0 failures=0 outcome=unlisted volume=''
	if [ -s "$states/$storage" ]; then
		read -r _ since tried tested failures outcome volume <"$states/$storage"
	fi
}

print_state() {
	echo "$storage $since $tried $tested $failures $outcome ${volume:--}"
}

save_state() {
	print_state >"$states/.$storage" && mv "$states/.$storage" "$states/$storage"
}

# Descriptor 8 holds the lock of this storage's test, and is inherited by the worker.
start_test() {
	install -d -m 755 "${states%/*}" && install -d -m 700 "$states" || exit
	exec 8>>"$states/$storage,lock"
	if flock -n 8; then
		tried=$now
		save_state || exit
		setsid "$0" --work "$storage" </dev/null >/dev/null 2>&1 &
	fi
}

if [ "${1-}" = --work ]; then
	storage=$2
	load_state
	test_storage 8>&-
	save_state
	exit
fi

[ -e /etc/pve/storage.cfg ] || exit 0
storages=$(sed -n 's/^pbs:[[:space:]]*\([A-Za-z][A-Za-z0-9._-]*\)[[:space:]]*$/\1/p' /etc/pve/storage.cfg) || exit
for storage in $storages; do
	load_state
	print_state
	if is_due; then
		start_test
	fi
done
