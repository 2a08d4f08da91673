#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# embed: verbatim
# Defines print_sizes for opsdeck-backup. It adds up the sizes in a backup's list of files, which
# takes no lock and reads no file's data. Each backup is measured once.

# The next two functions print "ID SERIES NAME" with tabs for each backup, oldest first. SERIES only
# serves to share the work fairly; the check does its own grouping.
list_restic_backups() {
	# A quote within a JSON string is escaped, so no path can imitate these keys.
	timeout 50 "$program_path" --no-cache --no-lock snapshots --json | sed 's/{"time":/\n/g' | awk '
		function take(pattern) { return match($0, pattern) ? substr($0, RSTART, RLENGTH) : "" }
		!/"total_bytes_processed":/ && match($0, /,"id":"[0-9a-f]+"/) {
			id = substr($0, RSTART + 7, RLENGTH - 8)
			print id "\t" take("\"hostname\":\"[^\"]*") take("\"paths\":[^]]*") "\t" id
		}'
}

list_borg_backups() {
	is_busy && return
	read_only timeout 50 "$program_path" --bypass-lock list --format '{id} {archive}{NL}' | awk '{
		series = name = substr($0, 66)
		gsub(/20[0-9][0-9]-?[01][0-9][-0-9T:._]*/, "", series)
		print $1 "\t" series "\t" name
	}'
}

# Print "ID NAME" for the newest backup of each series, and then for a few older ones to compare it
# with. The ID becomes the name of a file, and whoever can write to the repository may have chosen it.
choose_backups() {
	tac | awk -F '\t' '$1 ~ /^[0-9a-f]+$/ && ++rank[$2] ~ /^(1|2|4|8|16)$/ { print rank[$2], NR, $1, $3 }' |
		sort -k 1,1n -k 2,2n | head -n 200 | cut -d ' ' -f 3-
}

# list_files NAME: print a line with "size":BYTES for each file of a backup, and then the exit status.
list_files() {
	case $program in
	restic) timeout 20 "$program_path" --no-cache --no-lock ls --json "$1" ;;
	borg)
		# borg expands placeholders such as {now} in the name.
		read_only timeout 20 "$program_path" --bypass-lock list --format '{type},"size":{size}{NL}' \
			"::$(printf %s "$1" | sed 's/[{}]/&&/g')"
		;;
	esac </dev/null
	printf '\nstatus %s\n' $?
}

# measure NAME: print "BYTES whole", or "BYTES partial" if the list is too long or too slow to read to
# its end. Print nothing after an error, or if the time ran out before the first file.
measure() {
	list_files "$1" | awk '
		!/^l/ && match($0, /,"size":[0-9]+/) { bytes += substr($0, RSTART + 8, RLENGTH - 8) }
		$0 == "status 0" { extent = "whole" }
		(/^status (124|143)$/ && bytes) || NR > 200000 { extent = "partial"; exit }
		END { if (extent) printf "%.0f %s\n", bytes, extent }'
}

# Succeed if a job seems to be using the repository.
is_locked() {
	case $program:$location in
	restic:/*) [ -n "$(find "$location/locks" -maxdepth 1 -type f -mmin -30)" ] ;;
	restic:*) [ -n "$(timeout 10 "$program_path" --no-cache --no-lock -q list locks)" ] ;;
	borg:*) is_busy ;;
	esac
}

# needs_measuring ID: a failure leaves an empty file, and is not repeated for twelve hours.
needs_measuring() {
	[ ! -s "$cache/$1" ] && [ -z "$(find "$cache/$1" -mmin -720)" ]
}

# Print "ID BYTES whole|partial" for recent backups, and "locked" while a job runs. What cannot be
# measured in about half a minute is left for the next sweep.
print_sizes() {
	local id name size deadline=''
	open_cache || return
	export TMPDIR="$scratch"
	if is_locked; then
		echo locked
	fi
	"list_${program}_backups" | choose_backups | while read -r id name; do
		: "${deadline:=$(($(date +%s) + 30))}"
		if needs_measuring "$id" && [ "$(date +%s)" -lt "$deadline" ] && ! is_busy; then
			measure "$name" >"$cache/$id"
		fi
		if [ -s "$cache/$id" ] && read -r size <"$cache/$id"; then
			echo "$id $size"
		fi
	done
}
