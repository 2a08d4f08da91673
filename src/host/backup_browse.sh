#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# embed: verbatim
# Defines browse for opsdeck-backup. It lists the snapshots of a repository, or one directory of a
# snapshot, as one JSON object on each line:
#
#   {"type": "snapshot", "name": ID, "time": TIME, "about": HOST OR ARCHIVE, "paths": [PATH...]}
#   {"type": "directory" or "file", "name": NAME, "time": TIME, "about": MODE, "size": BYTES}
#   {"type": "more"}   the list is incomplete
#
# Strings are copied with their JSON escapes. Since a quote in a string is escaped, no file name can
# imitate a key.
browse_entries_max=5000
browse_seconds=120

json_functions='
BEGIN { string = "\"([^\"\\\\]|\\\\.)*\"" }

function field(key, pattern,    value) {
	if (!match($0, "\"" key "\": ?" pattern))
		return "null"
	value = substr($0, RSTART, RLENGTH)
	sub(/^[^:]*: ?/, "", value)
	return value
}

# borg prints local times without a zone, and runs in UTC.
function time_field(key,    value) {
	value = field(key, string)
	if (value ~ /T[0-9:.]*"$/)
		sub(/"$/, "Z\"", value)
	return value
}'

# query ARGUMENT...: run restic or borg without a lock, and record its exit status.
query() {
	case $program in
	restic) set -- --no-cache --no-lock "$@" ;;
	borg) set -- --bypass-lock "$@" ;;
	esac
	read_only env TMPDIR="$scratch" timeout $browse_seconds "$program_path" "$@" 2>"$scratch/errors"
	echo $? >"$scratch/status"
}

browse_snapshots() {
	case $program in
	restic) query snapshots --json | sed 's/{"time":/\n&/g' ;;
	borg) query list --json | awk '{ printf "%s%s", $0, (/^ *}/ ? "\n" : "") }' ;;
	esac | awk "$json_functions"'
		/"time":/ {
			printf "{\"type\":\"snapshot\",\"name\":%s,\"time\":%s,\"about\":%s,\"paths\":%s}\n",
				field("id", string), time_field("time"), field("(hostname|archive)", string),
				field("paths", "\\[(" string ",?)*]")
		}' | tac | head -n $browse_entries_max
}

# borg lists everything below a directory, and has no entries for the parents of what was backed up.
# So the children are taken from the paths, by their depth.
print_children='
{
	path = field("path", string)
	if (!sub(/^"\/?/, "", path) || !sub(/"$/, "", path))
		next
	parts = split(path, part, "/")
	name = part[depth + 1]
	if (parts <= depth || name == "." || seen[name]++)
		next
	if (++count > most) {
		print "{\"type\":\"more\"}"
		exit 1
	}
	type = parts > depth + 1 || field("type", string) ~ /^"(d|dir)"$/ ? "directory" : "file"
	printf "{\"type\":\"%s\",\"name\":\"%s\"", type, name
	if (parts == depth + 1)
		printf ",\"time\":%s,\"about\":%s,\"size\":%s",
			time_field("mtime"), field("(permissions|mode)", string), field("size", "[0-9]+")
	print "}"
}'

# browse_directory SNAPSHOT PATH
browse_directory() {
	local archive depth
	depth=$(printf %s "${2%/}" | tr -cd / | wc -c)
	if [ "$program" = restic ]; then
		set -- ls --json "$1" "$2"
	else
		# borg expands placeholders such as {now} in the name.
		archive=$(query list --format '{id} {archive}{NL}' | sed -n "s/[{}]/&&/g; s/^$1 //p" | head -n 1)
		if [ -z "$archive" ]; then
			refuse 'the repository no longer has this archive'
		elif [ "$2" = / ]; then
			set -- list --json-lines "::$archive"
		else
			set -- list --json-lines "::$archive" "pp:${2#/}"
		fi
	fi
	# If the list is too long, the program is cut off, and its status does not count.
	if ! query "$@" | awk -v depth="$depth" -v most=$browse_entries_max "$json_functions$print_children"; then
		echo 0 >"$scratch/status"
	fi
}

# browse [SNAPSHOT PATH]: after a failure, the program's messages are in $scratch/errors.
browse() {
	if [ $# = 0 ]; then
		browse_snapshots
	else
		browse_directory "$1" "$2"
	fi
	# restic 0.14 exits with 0 if the snapshot is gone.
	if grep -q 'no matching ID' "$scratch/errors"; then
		refuse 'the repository no longer has this snapshot'
	fi
	sed -i -e '/previously unknown unencrypted/d' -e '/^Do you want to continue/d' "$scratch/errors"
	case $#:$(cat "$scratch/status") in
	*:0) ;;
	2:124 | 2:143) echo '{"type":"more"}' ;;
	*) return 1 ;;
	esac
}
