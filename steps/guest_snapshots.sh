#!/bin/sh
# The verbs snapshot, rollback and discard of guest.sh. The runner describes $snapshot_index.

# snapshot_time NAME: print when the snapshot was taken, or nothing if there is none.
snapshot_time() {
	section "$1" | sed -n 's/^snaptime: //p'
}

snapshot_names() {
	sed -n '/^\[PENDING\]$/d; s/^\[\([A-Za-z0-9_-]*\)\]$/\1/p' "$config"
}

# is_own_snapshot NAME: anybody who may take snapshots can copy a name and a description, but cannot
# choose the time or write a record.
is_own_snapshot() {
	local taken its_job
	{ read -r taken its_job <"$snapshot_index/$object.$1"; } 2>/dev/null &&
		[ "$(snapshot_time "$1")" = "$taken" ] &&
		section "$1" | grep -qxF "#opsdeck $its_job"
}

# storage_settings [SNAPSHOT]: print the type and the settings of each storage that the guest uses.
storage_settings() {
	local storage
	for storage in $(disks "${1-}" | sed -n 's/^[^ ]* \([^/:]*\):.*/\1/p'); do
		entry storage.cfg "$storage"
	done
}

# True if the guest's storage can take a snapshot of all its disks.
has_snapshot_feature() {
	local answer
	answer=$(pvesh get "/nodes/localhost/${configs%-server}/$object/feature" --feature snapshot --output-format json) ||
		refuse snapshots-unknown
	printf '%s\n' "$answer" | grep -Eq '"hasFeature": ?(1|true)'
}

# ---- snapshot

show_snapshot() {
	local mounts
	case $p_name in
	vzdump | current | [Pp][Ee][Nn][Dd][Ii][Nn][Gg]) refuse reserved-name name="$p_name" ;;
	?*) [ -z "$(old taken)" ] || refuse snapshot-exists ;;
	esac
	mounts=$(disks | awk '$2 ~ /^\// { print $1 }' | paste -sd ' ')
	[ -z "$mounts" ] || refuse mount-prevents-snapshot mounts="$mounts"
	has_snapshot_feature || refuse no-snapshot-storage
	if [ -n "$p_name" ]; then
		fact named-snapshot
	else
		fact snapshot-expires days="$snapshot_days"
	fi
	if storage_settings | grep -qx 'type lvmthin'; then
		fact snapshot-pins-guest
	fi
	fact snapshot-stays
	echo revert
}

take_snapshot() {
	local its_job name taken
	its_job=$(basename "${dir%/*}")
	# A proposal can run twice, so the name also has a part of the job's random text.
	name=${p_name:-$(printf 'opsdeck-%s\n' "$its_job" | sed -E 's/^(opsdeck-P-[0-9]+-.{4}).*/\1/')}
	"$tool" snapshot "$object" "$name" --description "opsdeck $its_job"
	taken=$(snapshot_time "$name")
	if [ -z "$taken" ] || section "$name" | grep -q '^snapstate:'; then
		refuse snapshot-unfinished name="$name"
	fi
	echo "$name" >"$dir/snapshot"
	mkdir -p "$snapshot_index"
	echo "$taken $its_job${p_name:+${newline}never}" >"$snapshot_index/$object.$name"
	if [ -z "$p_name" ]; then
		echo "$object.$name" >>"${dir%/*}/snapshots"
	fi
	fact snapshot-taken name="$name"
}

# ---- rollback

need_snapshot() {
	local names
	if [ -z "$(old taken)" ]; then
		names=$(snapshot_names | paste -sd ' ')
		[ -n "$names" ] || refuse no-snapshots
		refuse unknown-snapshot names="$names"
	fi
}

newer_snapshots() {
	local name
	for name in $(snapshot_names); do
		if [ "$(snapshot_time "$name")" -gt "$(old taken)" ] || section "$name" | grep -qxF "parent: $p_name"; then
			echo "$name"
		fi
	done
}

# Print the snapshots that other programs, such as sanoid, have since taken of the guest's ZFS volumes.
# Proxmox itself removes those of its replication.
newer_zfs_snapshots() {
	local volume settings
	for volume in $(disks "$p_name" | sed 's/^[^ ]* //; s/,.*//'); do
		settings=$(entry storage.cfg "${volume%%:*}")
		if [ "$(value_in "$settings" type)" = zfspool ]; then
			zfs list -H -t snapshot -o name -s creation "$(value_in "$settings" pool)/${volume##*[:/]}" |
				name=$p_name awk -F @ 'found && $2 !~ /^__replicate_/; $2 == ENVIRON["name"] { found = 1 }'
		fi
	done
}

show_rollback() {
	local newer changed
	need_snapshot
	! section "$p_name" | grep -q '^snapstate:' || refuse snapshot-incomplete
	if storage_settings "$p_name" | grep -Eqx 'type (zfspool|zfs|lvm)|snapshot-as-volume-chain 1'; then
		newer=$(newer_snapshots | paste -sd ' ')
		newer=${newer:-$(newer_zfs_snapshots | paste -sd ' ')}
		[ -z "$newer" ] || refuse not-newest newer="$newer"
	fi
	fact data-lost time="$(old taken)"
	is_own_snapshot "$p_name" || fact foreign-snapshot
	# The values can be secret, so only the keys are shown. Proxmox keeps the identity in `meta`.
	changed=$({ section && section "$p_name"; } | sort | uniq -u |
		sed -En '/^(meta|parent|snaptime|vmgenid|vmstate|running[a-z-]*|unused[0-9]+):/d; s/^([a-z0-9_.-]+):.*/\1/p' | uniq | paste -sd ' ')
	if [ -n "$changed" ]; then
		fact settings-go-back settings="$changed"
	fi
	if was 'status running'; then
		fact switched-off
	fi
	fact drift-follows
	fact newer-data-gone
}

roll_back() {
	[ ! -e "$dir/undoes" ] || refuse never-automatic
	need_snapshot
	"$tool" rollback "$object" "$p_name"
	if [ "$(setting parent)" != "$p_name" ] || [ -n "$(setting lock)" ]; then
		refuse rollback-unfinished
	fi
	if was 'status running'; then
		act start
	fi
}

# ---- discard

need_own_snapshot() {
	is_own_snapshot "$p_name" || refuse not-own-snapshot
}

show_discard() {
	need_snapshot
	need_own_snapshot
	if [ -z "$(sed 1d "$snapshot_index/$object.$p_name")" ]; then
		fact only-way-back
	fi
	fact snapshot-gone
}

discard_snapshot() {
	need_own_snapshot
	"$tool" delsnapshot "$object" "$p_name"
	[ -z "$(snapshot_time "$p_name")" ] || refuse snapshot-not-removed
	rm "$snapshot_index/$object.$p_name"
}

# The runner calls this for each record, outside any job. Only the node that has the guest acts.
do_expire() {
	local record="$snapshot_index/$object.$p_name" expires
	if [ ! -e "$config" ]; then
		if [ "$(grep -c "^\"$object\":" /etc/pve/.vmlist)" = 0 ]; then
			rm "$record"
		fi
	elif [ -n "$(setting lock)" ]; then
		return 0
	elif ! is_own_snapshot "$p_name"; then
		rm "$record"
	elif expires=$(sed -n '2{/^[0-9]*$/p;}' "$record") && [ -n "$expires" ] && [ "$expires" -le "$(date +%s)" ]; then
		discard_snapshot
		logger -t opsdeck "removed the expired snapshot $p_name of guest $object"
	fi
}
