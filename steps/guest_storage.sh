#!/bin/sh
# The verbs backup, schedule and resize of guest.sh. What a step leaves open is chosen in the phase
# `state`, so the approval is bound to that choice.

# entry FILE ID: print "type TYPE" and the settings of a storage or a job.
entry() {
	id=$2 awk '/^[a-z]+:/ { wanted = $2 "" == ENVIRON["id"]; if (wanted) print "type", substr($1, 1, length($1) - 1); next }
		wanted && NF { $1 = $1; print }' "/etc/pve/$1"
}

# value_in SETTINGS KEY
value_in() {
	printf '%s\n' "$1" | sed -n "s/^$2 //p"
}

# job_setting JOB KEY
job_setting() {
	value_in "$(entry jobs.cfg "$1")" "$2"
}

# Print the backup jobs that are enabled and run on this node.
active_jobs() {
	local name node
	[ -e /etc/pve/jobs.cfg ] || return 0
	sed -n 's/^vzdump: *//p' /etc/pve/jobs.cfg | while read -r name; do
		node=$(job_setting "$name" node)
		if [ "$(job_setting "$name" enabled)" != 0 ] && { [ -z "$node" ] || [ -e "/etc/pve/nodes/$node/$configs/$object.conf" ]; }; then
			echo "$name"
		fi
	done
}

# job_guests JOB vmid|exclude: print one number on each line.
job_guests() {
	job_setting "$1" "$2" | tr -cs 0-9 '\n'
}

job_has_guest() {
	if [ -n "$(job_setting "$1" pool)" ]; then
		pool=$(job_setting "$1" pool) awk -F : '$1 == "pool" && $2 == ENVIRON["pool"] { print $4 }' /etc/pve/user.cfg | grep -qw "$object"
	elif [ "$(job_setting "$1" all)" = 1 ]; then
		! job_guests "$1" exclude | grep -qx "$object"
	else
		job_guests "$1" vmid | grep -qx "$object"
	fi
}

warn_of_left_out_disks() {
	local names
	names=$(disks | awk '/,backup=(0|no|off|false)/ || ($1 ~ /^mp/ && ($2 ~ /^\// || !/,backup=/)) { print $1 }' | paste -sd ' ')
	if [ -n "$names" ]; then
		fact disks-left-out disks="$names"
	fi
}

# ---- backup

# Prefer the storage of the guest's own job, and then that of any job.
choose_storage() {
	local usable name own='' others=''
	usable=$(pvesm status --content backup | awk '$3 == "active" { print $1 }' | sort | paste -sd ' ')
	[ -n "$usable" ] || refuse no-backup-storage
	for name in $(active_jobs); do
		if job_has_guest "$name"; then
			own="$own $(job_setting "$name" storage)"
		else
			others="$others $(job_setting "$name" storage)"
		fi
	done
	# shellcheck disable=SC2086 # lists of words
	set -- $p_storage $own $others $usable
	among "$usable" "$1" || refuse storage-unusable storage="$1" usable="$usable"
	echo "storage $1"
}

show_backup() {
	fact backup-storage storage="$(old storage)"
	warn_of_left_out_disks
	if [ "$tool" = pct ] && was 'status running'; then
		fact paused
	fi
	fact backup-stays
	echo revert
}

list_backups() {
	pvesm list "$(old storage)" --content backup --vmid "$object"
}

back_up() {
	local new
	list_backups >"$dir/backups"
	if ! vzdump "$object" --storage "$(old storage)" --mode snapshot --compress zstd --prune-backups keep-all=1 >"$dir/vzdump" 2>&1; then
		refuse vzdump-failed error="$(grep ERROR "$dir/vzdump" | tail -n 1 | grep . || tail -n 1 "$dir/vzdump")"
	fi
	new=$(list_backups | awk 'FILENAME != "-" { old[$1]; next } /:backup\// && !($1 in old) { print $1 }' "$dir/backups" -)
	[ -n "$new" ] || refuse no-new-backup storage="$(old storage)"
	echo "made $new"
}

# ---- schedule

# A pool also gives people rights to its guests, so the job of a pool is never chosen.
choose_job() {
	local name usable=''
	for name in $(active_jobs); do
		if job_has_guest "$name"; then
			[ "${p_job:-$name}" != "$name" ] || refuse already-in-job job="$name"
		elif [ -z "$(job_setting "$name" pool)" ]; then
			usable="$usable $name"
		fi
	done
	[ -n "$usable" ] || refuse no-job
	# shellcheck disable=SC2086 # lists of words
	set -- $p_job $usable
	among "$usable" "$1" || refuse unknown-job usable="${usable# }"
	echo "job $1"
	echo "jobs$usable"
	echo "runs $(fact job-schedule schedule="$(job_setting "$1" schedule)" storage="$(job_setting "$1" storage)")"
	echo "mode $(job_setting "$1" mode)"
}

show_schedule() {
	fact joins-job guest="$object" job="$(old job)" schedule="$(old runs)"
	was "jobs $(old job)" || fact other-jobs jobs="$(old jobs)"
	if was 'mode stop'; then
		fact job-stops-guests
	fi
	warn_of_left_out_disks
	fact leaves-job
}

# edit_job add|remove JOB GUEST: read the list again, since other steps may have changed it.
edit_job() {
	local name="$2" key=vmid before list
	if [ "$(job_setting "$name" all)" = 1 ]; then
		key=exclude
	fi
	before=$(job_setting "$name" $key)
	list=$(job_guests "$name" $key | grep -vx "$3" | paste -sd ,)
	case $1:$key in
	add:vmid | remove:exclude) list=${list:+$list,}$3 ;;
	esac
	if [ -n "$list" ]; then
		pvesh set "/cluster/backup/$name" "--$key" "$list"
	else
		pvesh set "/cluster/backup/$name" --delete $key
	fi
	# With this line, the reference of jobs.cfg follows the change.
	echo "result $name $key $before $(job_setting "$name" $key)"
}

add_to_job() {
	edit_job add "$(old job)" "$object"
	job_has_guest "$(old job)" || refuse not-in-job job="$(old job)"
}

# ---- resize

# disk_mib DISK: print its size, or 0 if it has none.
disk_mib() {
	setting "$1" | tr , '\n' | awk -F = '$1 == "size" { size = $2 * 1024 ^ (index("KMGT", substr($2, length($2))) - 2) } END { printf "%d\n", size }'
}

choose_disk() {
	local wanted="${p_disk:-rootfs}" all name
	all=$(disks | cut -d ' ' -f 1 | paste -sd ' ')
	case $tool:$wanted in
	pct:/*) name=$(disks | sed 's/$/,/' | grep -F ",mp=$wanted," | cut -d ' ' -f 1) ;;
	# The node does not know what a virtual machine has mounted, so it must have only one disk.
	qm:/* | qm:rootfs) name=$all ;;
	*) name=$wanted ;;
	esac
	among "$all" "$name" || refuse unknown-disk disk="$wanted" disks="$all"
	echo "disk $name"
	echo "mib $(disk_mib "$name")"
}

# By default, a disk grows by a quarter, rounded up to whole GiB.
new_gib() {
	if [ -n "$p_size" ]; then
		echo "${p_size%G}"
	else
		echo $((($(old mib) * 5 / 4 + 1023) / 1024))
	fi
}

show_resize() {
	local volume free growth
	volume=$(setting "$(old disk)")
	if among '/*' "$volume" || was 'mib 0'; then
		refuse not-resizable disk="$(old disk)" volume="${volume%%[:,]*}"
	fi
	growth=$(($(new_gib) * 1024 - $(old mib)))
	[ $growth -gt 0 ] || refuse not-larger mib="$(old mib)"
	free=$(pvesm status --storage "${volume%%:*}" | awk '$3 == "active" { printf "%d", $6 / 1024 }')
	if [ "${free:-0}" -lt $growth ]; then
		refuse storage-full storage="${volume%%:*}" free="${free:-0}"
	fi
	fact old-size disk="$(old disk)" mib="$(old mib)"
	fact new-size disk="$(old disk)" mib="$(($(new_gib) * 1024))"
	fact storage-free storage="${volume%%:*}" gib="$((free / 1024))"
	if [ "$tool" = qm ]; then
		fact partition-stays
	fi
	fact cannot-shrink
}

# pct exits with 0 if only the volume has grown, and before version 9.3 even if its task fails.
resize_disk() {
	local said
	if ! said=$("$tool" resize "$object" "$(old disk)" "$(new_gib)G" 2>&1) ||
		[ "$(disk_mib "$(old disk)")" -lt $(($(new_gib) * 1024)) ]; then
		refuse not-grown error="$said"
	fi
	case $said in
	*'Failed to update'*) refuse file-system-not-grown error="${said##*filesystem: }" ;;
	esac
	fact grown disk="$(old disk)" gib="$(new_gib)"
}
