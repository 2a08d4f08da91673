#!/bin/sh
# The verbs restore and copy of guest.sh. src/host/guests/restore.pl describes the helper's actions.
#
# A backup is always restored as a new guest, so one that fails costs the original nothing. For a restore in place, that
# guest hands its disks over and is removed. The original then switches to them, and keeps its old ones as unused disks.

restorer() {
	"$lib/opsdeck-guest-restore" "$@"
}

# try_restorer ACTION ARGUMENT...: the same, but a failure is a refusal.
try_restorer() {
	restorer "$@" 2>"$dir/errors" || refuse restore-failed error="$(grep . "$dir/errors" | tail -n 1)"
}

owner() {
	echo "$(basename "${dir%/*}")/${dir##*/}"
}

# True if `from` names disks that an earlier restore has replaced.
is_from_disks() {
	among '*=*' "${p_from:-newest}"
}

# Print the KEY=VOLUME of each disk in `from`.
wanted_disks() {
	echo "$p_from" | tr , '\n'
}

# disk_pair KEY: print KEY=VOLUME for the guest's present disk.
disk_pair() {
	echo "$1=$(setting "$1" | cut -d , -f 1)"
}

choose_backup() {
	local pair
	if is_from_disks; then
		for pair in $(wanted_disks); do
			sed -n 's/^[a-z]*[0-9]*: \([^,]*\).*/\1/p' "$config" | grep -qxF "${pair#*=}" || refuse disk-gone volume="${pair#*=}"
			echo "replaces $(disk_pair "${pair%%=*}")"
		done
		return
	fi
	restorer describe "$object" "${p_from:-newest}" || refuse backups-unknown
}

# Print the state of a guest that this node does not have.
state_without_guest() {
	! is_from_disks || refuse no-guest
	echo 'status absent'
	choose_backup
}

need_backup() {
	if [ -z "$(old backup)" ]; then
		[ -z "$(old choices)" ] || refuse unknown-backup backups="$(old choices)"
		[ -z "$(old unread)" ] || refuse backups-unread storages="$(old unread)"
		refuse no-backup
	fi
	[ -n "$(old saved)" ] || refuse backup-unreadable backup="$(old backup)"
	! old was | grep -qw template || refuse template-backup
	if was 'stranger 1'; then
		[ -n "$p_from" ] || refuse earlier-guest backup="$(old backup)" name="$(old called)"
		fact of-earlier-guest name="$(old called)"
	fi
}

show_backup_source() {
	local storage needed free found
	need_backup
	fact source backup="$(old backup)" time="$(old saved)"
	[ -z "$(old unread)" ] || [ -n "$p_from" ] || fact newer-unknown storages="$(old unread)"
	found=$(restorer space "$object" "$(old backup)" "$(old settings)" "$p_storage") || refuse backups-unknown
	while read -r storage needed free; do
		[ -n "$storage" ] || continue
		[ "$free" != none ] || refuse target-unusable storage="$storage"
		[ "$needed" -le "$free" ] || refuse target-full storage="$storage" needed="$needed" free="$free"
		fact space-taken storage="$storage" mib="$needed" gib="$((free / 1024))"
	done <<-END
		$found
	END
}

show_copy() {
	! is_from_disks || refuse copy-of-disks
	! grep -Eqs '^[^#]*[ /]vzdump .*-(all([ =]+[^ 0]| *$)|exclude[ =])' /etc/pve/vzdump.cron || refuse old-job
	show_backup_source
	fact copy-made
	[ -z "$(old unsaved)$(old of-node)" ] || fact copy-lacks settings="$({ old unsaved && old of-node; } | paste -sd ' ')"
	[ -z "$(old for-all)" ] || fact copy-excluded jobs="$(old for-all | sed 's/:[^ ]*//g')"
	fact copy-removed
}

show_lost_guest() {
	show_backup_source
	[ -z "$(old twin)" ] || refuse mac-in-use guest="$(old twin)"
	fact guest-returns name="$(old called)"
	[ -z "$(old unsaved)" ] || fact lacks-disks disks="$(old unsaved)"
	[ -z "$(old of-node)" ] || fact reaches-node settings="$(old of-node)"
	! was 'privileged 1' || fact privileged
	! was 'was onboot' || fact then-started
	fact guest-stays
}

show_restore() {
	local pair
	if was 'status absent'; then
		show_lost_guest
		return
	fi
	[ "$(setting protection)" != 1 ] || refuse protected
	if is_from_disks; then
		[ -z "$p_storage" ] || refuse extra-param verb="$verb" param=storage
		for pair in $(wanted_disks); do
			fact new-setting setting="${pair%%=*}" value="${pair#*=}"
		done
	else
		show_backup_source
		! was 'incompatible 1' || refuse other-type
		[ -z "$(old misfit)" ] || refuse other-disks disks="$(old misfit)"
		[ -z "$(old untouched)" ] || fact disks-stay disks="$(old untouched)"
	fi
	for pair in $(old replaces); do
		fact old-setting setting="${pair%%=*}" value="${pair#*=}"
	done
	fact data-set-aside
	! was 'status running' || fact down-for-switch
	fact drift-after-restore
	fact old-disks-back
	echo "revert restore $object from=$(old replaces | paste -sd ,)${p_mac:+ mac=$p_mac}"
}

# ---- apply and undo

# make_guest copy|disks|lost
make_guest() {
	try_restorer plan "$(owner)" "$1" "$object" "$(old backup)" "$(old settings)" >"$dir/number"
	try_restorer make "$(owner)" "$(old backup)" "$(old settings)" "$p_storage"
}

# Remove the guest that this step has made, if there is one, and its number from the jobs.
remove_guest() {
	try_restorer remove "$(owner)" >"$dir/removal"
	[ ! -s "$dir/removal" ] || fact not-our-guest guest="$(cat "$dir/number")"
}

copy_guest() {
	make_guest copy
	fact copied guest="$(cat "$dir/number")"
	echo "result excluded $(cat "$dir/number") $(old for-all)"
}

has_old_disks() {
	local pair
	for pair in $(old replaces); do
		[ "$(disk_pair "${pair%%=*}")" = "$pair" ] || return 1
	done
}

restore_guest() {
	if was 'status absent'; then
		make_guest lost
		if was 'was onboot'; then
			find_tool
			act start
		fi
		fact restored backup="$(old backup)"
		return
	fi
	if is_from_disks; then
		wanted_disks >"$dir/disks"
	else
		make_guest disks
		need_same_guest
		# shellcheck disable=SC2046 # a list of words
		try_restorer hand-over "$(owner)" $(old replaces | cut -d = -f 1) >"$dir/disks"
		remove_guest
	fi
	has_old_disks || refuse disks-changed
	touch "$dir/switching"
	sync -f "$dir"
	stop_guest shutdown
	# shellcheck disable=SC2046 # a list of words
	try_restorer switch "$object" $(cat "$dir/disks")
	fact switched volumes="$(old replaces | cut -d = -f 2 | paste -sd ' ')"
	if [ "$(cat "$dir/status")" = running ]; then
		act start
	fi
}

undo_restore() {
	remove_guest
	if [ -e "$dir/switching" ] && ! has_old_disks; then
		need_same_guest
		act shutdown
		# shellcheck disable=SC2046 # a list of words
		try_restorer switch "$object" $(old replaces)
		fact switched-back
	fi
	if [ -s "$dir/disks" ]; then
		fact disks-unused volumes="$(cut -d = -f 2 "$dir/disks" | paste -sd ' ')"
	elif [ "$verb" = copy ] && [ -s "$dir/number" ] && [ ! -s "$dir/removal" ]; then
		fact copy-gone guest="$(cat "$dir/number")"
	fi
}
