#!/bin/sh
# embed: verbatim
# Lists and removes saved data.
#
# The compose and backup steps make data sets. Each has a directory in $data_index, with two files:
#
#   about   "ID TYPE TIME KIB JOB OBJECT", where the type is incomplete, copy, aside, fetched, or one of backup.sh
#   parts   for each volume or mount, the path of the saved data, a tab, and the path of the original

mount_points() {
	cut -d ' ' -f 5 /proc/self/mountinfo | sed 's/\\040/ /g; s/\\134/\\/g'
}

# has_mount_point PATH: true if it is a mount point, or contains one.
has_mount_point() {
	mount_points | path=$1/ awk 'index($0 "/", ENVIRON["path"]) == 1 { found = 1 } END { exit !found }'
}

# bind_mount_of PATH PROCESSES: print "MOUNT_POINT of process PID" for a mount whose source is the path
# or lies below it, or nothing. PROCESSES is a pattern for the entries of /proc whose mounts are searched.
bind_mount_of() (
	# The kernel names a source by its device, and its path from the top of that file system.
	source=$(path=$(printf %s/ "$1" | sed 's/\\/\\134/g; s/ /\\040/g') awk '
		{ point = $5 == "/" ? "" : $5 }
		index(ENVIRON["path"], point "/") == 1 && length(point) >= longest + 0 {
			longest = length(point)
			source = $3 " " ($4 == "/" ? "" : $4) substr(ENVIRON["path"], longest + 1)
		}
		END { print source }' /proc/self/mountinfo)
	[ -n "$source" ] || exit 0
	set +f
	printf '%s\n' /proc/$2/mountinfo | xargs grep -asHF " ${source%/}" | source=$source awk '
		index($3 " " $4 "/", ENVIRON["source"]) == 1 && $4 !~ /\/\/deleted$/ && !found++ {
			split($1, file, "/")
			print $5, "of process", file[3]
		}'
)

# refuse_mounts_in ID: rm would also empty a file system that is mounted in the data set, and a mount
# elsewhere that shows a part of it.
refuse_mounts_in() {
	local place mount
	while IFS=$tab read -r place _; do
		if has_mount_point "$place"; then
			refuse mounted-in-data place="$place"
		fi
		mount=$(bind_mount_of "$place" '[0-9]*')
		if [ -n "$mount" ]; then
			refuse data-still-mounted place="$place" mount="$mount"
		fi
	done <"$data_index/$1/parts"
}

# remove_data ID: delete a data set, or what a crash has left of it.
remove_data() {
	local place
	[ -e "$data_index/$1/parts" ] || return 0
	check_link_limit
	refuse_mounts_in "$1"
	# Half of a data set must never be restored. A rename marks it even on a full disk.
	if [ -e "$data_index/$1/about" ]; then
		mv "$data_index/$1/about" "$data_index/$1/removed" || return
		sync "$data_index/$1"
	fi
	while IFS=$tab read -r place _; do
		rm -rf "$no_links/root${place:?}" "$no_links/root$place.stage" || return
	done <"$data_index/$1/parts"
	rm -rf "${data_index:?}/$1"
}

# Delete the old copies of jobs that were kept. After a failed rollback, a copy may be the only good data.
expire_copies() {
	local file name type its_job
	find "$data_index" -name removed -mmin +60 -o -name about -mtime +$((copy_days - 1)) | while read -r file; do
		read -r name type _ _ its_job _ <"$file" || continue
		case ${file##*/}:$type:$(readlink "$var/jobs/$its_job/verdict") in
		removed:* | *:used:keep | *:copy:keep | *:incomplete:keep) (remove_data "$name") ;;
		esac
	done
}

# The snapshots that guest steps take are recorded in $snapshot_index, which all nodes of a cluster share.
# Each has a file VMID.NAME with the line "TIME JOB". A second line says when it expires, or "never".

# Start the time of the selected job's snapshots. The server keeps that job only if its whole change succeeds.
schedule_expiry() {
	local name
	[ -e "$job/snapshots" ] || return 0
	while read -r name; do
		echo $(($(date +%s) + snapshot_days * 86400)) >>"$snapshot_index/$name"
	done <"$job/snapshots"
}

expire_snapshots() {
	local name kinds="$lib/steps" dir=/nonexistent state='' earlier=''
	find "$snapshot_index" -type f | sed 's|.*/||' | while read -r name; do
		words="guest discard ${name%%.*} name=${name#*.}"
		if check_step $words && ! is_barred "${name%%.*}"; then
			run_phase expire 86400
		fi
	done
}
