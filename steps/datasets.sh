#!/bin/sh
# Shared functions for the step types that keep data sets. The runner describes their index.

# In a path that begins with $direct, the kernel follows no link.
direct=$no_links/root

# record FILE TEXT: after a crash or on a full disk, the file has either all of the text or none.
record() {
	echo "$2" >"$1.new"
	sync "$1.new"
	mv "$1.new" "$1"
	sync "${1%/*}"
}

exists() {
	[ -h "$direct$1" ] || [ -e "$direct$1" ]
}

# is_within PATH DIRECTORY: true for the directory itself and for everything below it.
is_within() {
	case $1/ in
	"${2%/}"/*) ;;
	*) return 1 ;;
	esac
}

# top_of DIRECTORY: print the top of its mount or Btrfs subvolume, which a rename cannot leave.
top_of() {
	local top="$1" points
	points=$newline$(mount_points)$newline
	while [ -n "$top" ] && [ "$(stat -c %d "$top")" = "$(stat -c %d "${top%/*}/")" ]; do
		case $points in
		*"$newline$top$newline"*) break ;;
		esac
		top=${top%/*}
	done
	echo "$top"
}

# store_of PATH: print the directory for the copies of this path.
store_of() {
	local top
	top=$(top_of "${1%/*}")
	if [ "$top" = "$(top_of "${data_dir%/*}")" ]; then
		echo "$data_dir"
	else
		echo "$top/.opsdeck-data"
	fi
}

# size_kib PATH [COMMAND...]: run du with this command. It also fails if a file vanishes meanwhile.
size_kib() {
	local path="$1"
	shift
	"$@" du -sk "$direct$path" 2>/dev/null | cut -f 1
}

size_text() {
	awk -v kib="$1" 'BEGIN { if (kib < 1048576) printf "%d MiB", (kib + 1023) / 1024; else printf "%.1f GiB", kib / 1048576 }'
}

# open_store DIRECTORY: the data can have secrets and set-user-ID programs, so only root may enter.
open_store() {
	check_link_limit
	may_obey "$1" || refuse "$distrust"
	if ! exists "$1"; then
		mkdir -m 700 "$direct$1"
	fi
	if [ "$(stat -c '%u %A' "$direct$1" | tr S -)" != '0 drwx------' ]; then
		refuse store-not-private store="$1"
	fi
}

# describe_set ID TYPE: write its line of the index.
describe_set() {
	local place kib total=0 job="${dir%/*}"
	while IFS=$tab read -r place _; do
		kib=$(size_kib "$place")
		total=$((total + ${kib:-0}))
	done <"$data_index/$1/parts"
	record "$data_index/$1/about" "$1 $2 $(date +%s) $total ${job##*/} ${object_word:-$object}"
}

# new_set FILE TYPE PATHS [OTHER_ID]: make an empty data set for these paths, and write its ID to the
# file. If it is to be exchanged with another, it goes beside that, whatever has been mounted since.
# Otherwise, the caller may name its directory in $chosen_store.
new_set() {
	local id path store parts='' number=0
	open_store "$data_dir"
	mkdir -p "$data_index"
	while id=$(date +%Y%m%d-%H%M%S) && [ -e "$data_index/$id" ]; do
		sleep 1
	done
	mkdir "$data_index/$id"
	while IFS= read -r path; do
		number=$((number + 1))
		if [ $# = 4 ]; then
			store=$(places "$4" | sed -n "${number}s|/[^/]*\$||p")
		else
			store=${chosen_store:-$(store_of "$path")}
		fi
		parts=$parts$store/$id.$number$tab$path$newline
	done <<-END
		$3
	END
	record "$data_index/$id/parts" "${parts%"$newline"}"
	describe_set "$id" "$2"
	sync "$data_index" "$data_dir" "${data_dir%/*}"
	record "$1" "$id"
}

# places ID, originals ID: print where the parts of a data set are, and where they came from.
places() {
	cut -f 1 "$data_index/$1/parts"
}

originals() {
	cut -f 2 "$data_index/$1/parts"
}
