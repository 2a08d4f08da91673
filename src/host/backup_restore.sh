#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# embed: verbatim
# Defines serve_restore, the part of the step type backup that runs under the declared account.
# opsdeck-backup loads this file once it has set up the environment of $program.
#
# Nothing here takes a lock in the repository, since that could make a backup job fail.

# restic_describe ID, borg_describe ID: print "WHOLE_ID TIME HOST_OR_NAME" for each snapshot whose ID
# begins like this.
restic_describe() {
	"$program_path" --no-lock --no-cache snapshots --json "$1" >listed || return
	awk '
		function text(key) {
			return match($0, "\"" key "\":\"[^\"]*") ? substr($0, RSTART + length(key) + 4, RLENGTH - length(key) - 4) : ""
		}
		text("id") != "" {
			time = text("time")
			sub(/[.][0-9]+/, "", time)
			print text("id"), time, text("hostname")
		}' listed
}

borg_describe() {
	read_only "$program_path" --bypass-lock list --format '{id} {time:%Y-%m-%dT%H:%M:%SZ} {archive}{NUL}' >listed || return
	tr '\n\000' '?\n' <listed | sed -n "/^$1/p"
}

# borg_archive ID: print the archive as an argument. borg would expand placeholders such as {now}.
borg_archive() {
	borg_describe "$1" | cut -d ' ' -f 3- | sed 's/[{}]/&&/g; s/^/::/' | grep -m 1 .
}

# restic_entries ID PATH SECONDS, borg_entries ID PATH SECONDS: print a line of JSON for the path, and
# for everything below it.
restic_entries() {
	timeout "$3" "$program_path" --no-lock --no-cache ls --json --recursive "$1" "$2"
}

# borg drops the leading "/" or "../" of a path, so only the job's command line tells them apart. If that
# has the start of our path as a relative one, or a path deep below ours, print the entry that the path "." would have left.
borg_note_relative() {
	read_only "$program_path" --bypass-lock list --format '{id} {command_line}{NUL}' \
		--glob-archives "$(printf %s "${3#::}" | sed 's/[[*?]/[&]/g')" >listed || return
	tr "\n\000'" ' \n ' <listed | id=$1 path=$2 awk '
		BEGIN { split(ENVIRON["path"], parts, "/") }
		index($1, ENVIRON["id"]) == 1 {
			for (i = 3; i <= NF; i++) {
				if ($(i - 1) ~ /^(-e|--exclude|--comment)$/)
					continue
				if (index($i, ENVIRON["path"] "/") == 1 && substr($i, length(ENVIRON["path"]) + 2) ~ /\/./)
					print "{\"path\": \".\"}"
				word = $i "/"
				sub(/^(.*\/)?[.][.]?\/+/, "", word)
				if (index(word, parts[2] "/") == 1)
					print "{\"path\": \".\"}"
			}
		}'
}

borg_entries() {
	local archive
	archive=$(borg_archive "$1") || return
	borg_note_relative "$1" "$2" "$archive" || return
	read_only timeout "$3" "$program_path" --bypass-lock list --json-lines "$archive" "pp:${2#/}" --pattern=+pf:.
}

# measure_path ID PATH SECONDS: print "EXTENT ENTRIES KIB DOUBTFUL". The extent is whole, partial if the
# time has run out, or headless if the snapshot has something below the path, but not the path itself.
# DOUBTFUL is 1 if the job was not given this path or one above it. The snapshot then has only parts of
# it, or, after a relative path, the files of another directory.
measure_path() {
	local json_path
	json_path=$(printf %s "$2" | sed 's/["\\]/\\&/g; s/&/\\u0026/g; s/</\\u003c/g; s/>/\\u003e/g')
	{
		"${program}_entries" "$@"
		printf '\nstatus %s\n' $?
	} | wanted=$json_path/ awk -v depth="$(printf %s "$2" | tr -cd / | wc -c)" '
		NR == 1 && match($0, /"paths":\[("([^"\\]|\\.)*",?)+/) {
			is_doubtful = 1
			for (n = split(substr($0, RSTART + 10, RLENGTH - 11), given, /","/); n > 0; n--) {
				if (given[n] == "/" || index(ENVIRON["wanted"], given[n] "/") == 1)
					covered = 1
				# The job has followed any link on the way to such a path.
				else if (index(given[n], ENVIRON["wanted"]) == 1 && substr(given[n], length(ENVIRON["wanted"]) + 1) ~ /\//)
					nested = 1
			}
		}
		/"path": "[.]"/ {
			is_doubtful = 1
			next
		}
		# restic does not restore sockets.
		!/"type":"socket"/ && match($0, /"path": ?"([^"\\]|\\.)*"/) {
			path = substr($0, RSTART, RLENGTH)
			sub(/^"path": ?"\/?/, "", path)
			if (split(path, parts, "/") == depth)
				has_top = 1
			entries++
			if (match($0, /"size": ?[0-9]+/))
				bytes += substr($0, RSTART + 7, RLENGTH - 7)
		}
		$0 == "status 0" { extent = entries && !has_top ? "headless" : "whole" }
		/^status (124|143)$/ { extent = "partial" }
		END {
			if (!extent)
				exit 1
			printf "%s %.0f %.0f %d\n", extent, entries, bytes / 1024 + 1, (nested || (is_doubtful && !covered))
		}'
}

# restic_restore ID PATH TARGET, borg_restore ID PATH TARGET: restore the path as TARGET/PATH. The
# directories above it get their owners and modes, if the snapshot has them.
restic_restore() {
	restic_with_cache "$scratch" 0 --no-lock restore "$1" --target "$3" \
		--include "$(printf %s "$2" | sed 's/[][*?\\]/\\&/g')"
}

borg_restore() {
	local archive path="$2" above="${2%/*}"
	archive=$(borg_archive "$1") || return
	cd "$3" || return
	# Unlike restic, borg would follow ".." in the middle of a name.
	set -- '--pattern=-re:(^|/)[.][.](/|\Z)'
	while [ -n "$above" ]; do
		set -- "$@" "--pattern=+pf:${above#/}"
		above=${above%/*}
	done
	"$program_path" --bypass-lock extract --sparse "$@" "$archive" "pp:${path#/}"
}

# restore_path ID PATH TARGET: files get the group of an ordinary account if it cannot give them their
# own. That group must not gain the rights of the former one.
restore_path() {
	local status=0
	"${program}_restore" "$@" || status=1
	if [ "$(id -u)" != 0 ]; then
		find "$3" ! -type l -group "$(id -g)" -exec chmod g=o {} + || status=1
	fi
	return $status
}

# serve_restore describe-snapshot|measure-path|restore-path ARGUMENT...
serve_restore() {
	export TMPDIR="$scratch"
	case $1 in
	describe-snapshot) "${program}_describe" "$2" ;;
	measure-path) measure_path "$2" "$3" "$4" ;;
	restore-path) restore_path "$2" "$3" "$4" ;;
	esac
}
