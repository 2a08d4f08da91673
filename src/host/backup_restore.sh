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
	"$program_path" --bypass-lock list --format '{id} {time:%Y-%m-%dT%H:%M:%SZ} {archive}{NUL}' >listed || return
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

borg_entries() {
	local archive
	archive=$(borg_archive "$1") || return
	timeout "$3" "$program_path" --bypass-lock list --json-lines "$archive" "pp:${2#/}"
}

# measure_path ID PATH SECONDS: print "EXTENT ENTRIES KIB". The extent is whole, partial if the time
# has run out, or headless if the snapshot has something below the path, but not the path itself.
measure_path() {
	{
		"${program}_entries" "$@"
		printf '\nstatus %s\n' $?
	} | awk -v depth="$(printf %s "$2" | tr -cd / | wc -c)" '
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
			printf "%s %.0f %.0f\n", extent, entries, bytes / 1024 + 1
		}'
}

# restic_restore ID PATH TARGET, borg_restore ID PATH TARGET: restore the path as TARGET/PATH. The
# directories above it get their owners and modes, if the snapshot has them.
restic_restore() {
	"$program_path" --cache-dir "$scratch/cache" --no-lock restore "$1" --target "$3" \
		--include "$(printf %s "$2" | sed 's/[][*?\\]/\\&/g')"
}

borg_restore() {
	local archive path="$2" above="${2%/*}"
	archive=$(borg_archive "$1") || return
	cd "$3" || return
	set --
	while [ -n "$above" ]; do
		set -- "$@" "--pattern=+pf:${above#/}"
		above=${above%/*}
	done
	"$program_path" --bypass-lock extract --sparse "$@" "$archive" "pp:${path#/}"
}

# serve_restore describe-snapshot|measure-path|restore-path ARGUMENT...
serve_restore() {
	export TMPDIR="$scratch"
	case $1 in
	describe-snapshot) "${program}_describe" "$2" ;;
	measure-path) measure_path "$2" "$3" "$4" ;;
	restore-path) "${program}_restore" "$2" "$3" "$4" ;;
	esac
}
