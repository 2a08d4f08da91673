#!/bin/sh
# For backup.sh: moves between a store and the current directory, where these are on different file systems. That is so
# where other accounts can write to the top of the path's, since a store would not be safe there.
#
# The path changes only by a rename, from or to a private directory beside it. The file $dir/transit names
# that and gives its identity. It holds one of these:
#
#   new    a copy from the store
#   old    what was at the path
#   gone   what is left of that, once the store has it
#
# The file $dir/copied names the original of a whole copy. The move counts from the rename of that copy to its goal.
#
# Others can rename the private directory, so it is used only from inside. Descriptor 6 is the directory of the path.

beside=/proc/self/fd/6

# With FUSE, an account could forge the owners and modes of the current directory.
is_mounted_by_root() {
	awk 'NR == FNR { if ($1 == "mnt_id:") id = $2; next } $1 == id && !/user_id=[1-9]/ { found = 1 } END { exit !found }' \
		/proc/self/fdinfo/0 /proc/self/mountinfo <.
}

# The present data must fit into the store. It must also fit beside itself, for a rollback: its removal frees nothing
# if it has other hard links, or is in a snapshot.
need_room_to_copy() {
	local present
	present=$(size_kib "$path")
	[ "$present" -le "$(spare_kib "${place%/*}")" ] || refuse no-space store="${place%/*}"
	[ "$present" -le "$(free_kib "${path%/*}/")" ] || refuse no-room-back size="$(size_text "$present")" directory="${path%/*}/"
}

# enter_transit NAME
enter_transit() {
	exec 6<.
	if ! enter_dir "$1" || [ "$(stat -c '%u %A' . | tr S -)" != '0 drwx------' ]; then
		refuse no-transit directory="${path%/*}/$1"
	fi
}

make_transit() {
	local transit
	transit=$(mktemp -d .opsdeck-XXXXXX)
	enter_transit "$transit"
	[ -z "$(ls -A)" ] || refuse no-transit directory="${path%/*}/$transit"
	remove_acl .
	record "$dir/transit" "$transit $(birth_of .)"
}

# drop_original: after a move that counts, make sure that the data is in one place only.
drop_original() {
	local original
	original=$(cat "$dir/copied" 2>/dev/null) || return 0
	if [ "$original" = old ]; then
		exists "$place.part" || ! is_here old || move old gone
	else
		is_here new || ! exists "$original" || move "$direct$original" "$direct$place.part"
	fi
	rm "$dir/copied"
	sync "$dir"
}

# clear_transit NAME: end a move, or take back one that was cut short.
clear_transit() (
	[ -e "$dir/transit" ] || return 0
	read -r transit identity <"$dir/transit"
	enter_transit "$transit"
	[ "$(birth_of .)" = "$identity" ] || refuse no-transit directory="${path%/*}/$transit"
	drop_original
	if is_here old; then
		move old "$beside/$1"
	fi
	rm -rf new gone 2>/dev/null || true
	rm -rf "$direct$place.part"
	rm "$dir/transit"
	sync "$dir"
	rmdir "$beside/$transit" 2>/dev/null || fact transit-stays directory="${path%/*}/$transit"
)

# copy FROM TO
copy() {
	if ! cp -a "$1" "$2" 2>>"$dir/messages" || ! sync -f "${2%/*}"; then
		refuse cannot-copy how="$(how_to_read messages)"
	fi
}

# copy_to_store NAME PLACE: call clear_transit afterwards.
copy_to_store() (
	make_transit
	move "$beside/$1" old
	copy "$no_links/cwd/old" "$direct$place.part"
	record "$dir/copied" old
	move "$direct$place.part" "$direct$2"
)

# copy_from_store PLACE NAME: call clear_transit afterwards.
copy_from_store() (
	make_transit
	copy "$direct$1" ./new
	record "$dir/placed" "$(birth_of new)"
	record "$dir/copied" "$1"
	move new "$beside/$2"
)
