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

borg_entries() {
	local archive
	archive=$(borg_archive "$1") || return
	read_only timeout "$3" "$program_path" --bypass-lock list --json-lines "$archive" "pp:${2#/}"
}

# measure_path ID PATH SECONDS: print "EXTENT ENTRIES KIB". The extent is whole, partial if the
# time has run out, or headless if the snapshot has something below the path, but not the path itself.
measure_path() {
	{
		"${program}_entries" "$@"
		printf '\nstatus %s\n' $?
	} | awk -v program="$program" -v depth="$(printf %s "$2" | tr -cd / | wc -c)" '
		# restic does not restore sockets.
		!/"type":"socket"/ && match($0, /"path": ?"([^"\\]|\\.)*"/) {
			path = substr($0, RSTART, RLENGTH)
			sub(/^"path": ?"\/?/, "", path)
			# borg stores a file twice if two paths of the job lead to it.
			if (program == "borg" && seen[path]++)
				next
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

# restic_job_paths ID PATH, borg_job_paths ID: print the paths that the job was given, or "." if that is not known.
restic_job_paths() {
	# If a relative path begins with the same name as ours, restic adds "-1" to either of them.
	"$program_path" --no-lock --no-cache ls --json "$1" "$(printf %s "$2" | cut -d / -f 1,2)-1" | head -n 2 >listed
	sed -n '2s/.*/./p' listed
	head -n 1 listed |
		grep -Eo '"paths":\[("([^"\\]|\\.)*",?)+' | cut -c 10- | grep -Eo '"([^"\\]|\\.)*"' |
		sed 's/^"//; s/"$//; s/\\\\/\\u005c/g; s/\\"/"/g; s/\\u0026/\&/g; s/\\u003c/</g; s/\\u003e/>/g; s/\\u005c/\\/g'
}

# borg keeps only the command line, quoted for a shell. Its other words pass for relative paths.
borg_job_paths() {
	local archive
	archive=$(borg_archive "$1") || return
	read_only "$program_path" --bypass-lock list --format '{id} {command_line}{NUL}' \
		--glob-archives "$(printf %s "${archive#::}" | sed 's/[[*?]/[&]/g')" >listed || return
	tr '\n\000' '\001\n' <listed | sed -n "s/^$1 //p" | { xargs printf '%s\n' || echo .; } | awk '
		/^--(paths-from|pattern)/ { print "." }
		NR > 1 && $0 != "" && !(previous ~ /^(-[a-z]*e|--exclude|--exclude-from|--comment)$/ && /^\//) { print }
		{ previous = $0 }'
}

# describe_job ID PATH: print "named" if the job was surely given this path or one above it, and none below it,
# which could have led through a link.
describe_job() {
	"${program}_job_paths" "$1" "$2" | path=$2/ awk '
		function overlaps(given) { return index(ENVIRON["path"], given) == 1 || index(given, ENVIRON["path"]) == 1 }
		{
			given = $0 "/"
			gsub(/\/+/, "/", given)
		}
		# borg stores "a" as it stores "/a", and can drop the part of a path that ends with dots.
		given !~ /^\// || given ~ /\/[.][.]?\// {
			sub(/^([.][.]?\/)+/, "", given)
			if (overlaps("/" given) || given ~ /\/[.][.]?\//)
				is_ambiguous = 1
			next
		}
		index(ENVIRON["path"], given) == 1 { is_named = 1 }
		index(given, ENVIRON["path"]) == 1 && given != ENVIRON["path"] { is_ambiguous = 1 }
		END { if (is_named && !is_ambiguous) print "named" }'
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
	set -- "$program_path" --bypass-lock extract --sparse "$@" "$archive" "pp:${path#/}"
	if [ -n "${location%%/*}" ]; then
		set -- read_remote "$@"
	fi
	"$@"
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

# serve_restore describe-snapshot|measure-path|describe-job|restore-path ARGUMENT...
serve_restore() {
	export TMPDIR="$scratch"
	case $1 in
	describe-snapshot) "${program}_describe" "$2" ;;
	measure-path) measure_path "$2" "$3" "$4" ;;
	describe-job) describe_job "$2" "$3" ;;
	restore-path) restore_path "$2" "$3" "$4" ;;
	esac
}
