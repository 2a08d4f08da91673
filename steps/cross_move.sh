# shellcheck shell=sh disable=SC2154
# For backup.sh: moves between a store and the current directory, where these are on different file systems. That is so
# where other accounts can write to the top of the path's, since a store would not be safe there.
#
# The path changes only by a rename, from or to a private directory beside it. The file $dir/transit names
# that, and it holds one of these:
#
#   new    an unfinished copy from the store
#   old    the only whole copy of what was at the path
#   gone   what is left of that, once the store has it
#
# Others can rename the private directory, so it is used only from inside. Descriptor 6 is the directory of the path.

beside=/proc/self/fd/6

# With FUSE, an account could forge the owners and modes of the current directory.
is_mounted_by_root() {
	awk 'NR == FNR { if ($1 == "mnt_id:") id = $2; next } $1 == id && !/user_id=[1-9]/ { found = 1 } END { exit !found }' \
		/proc/self/fdinfo/0 /proc/self/mountinfo <.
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
	record "$dir/transit" "$transit"
}

# clear_transit NAME: end a move, or take back one that was cut short.
clear_transit() (
	transit=$(cat "$dir/transit" 2>/dev/null) || return 0
	enter_transit "$transit"
	if is_here old; then
		move old "$beside/$1"
	fi
	rm -rf new gone "$direct$place.part"
	rm "$dir/transit"
	rmdir "$beside/$transit" || true
)

# copy FROM TO
copy() {
	if ! cp -a "$1" "$2" 2>>"$dir/messages" || ! sync -f "${2%/*}"; then
		refuse cannot-copy how="$(how_to_read messages)"
	fi
}

# copy_to_store NAME PLACE
copy_to_store() (
	make_transit
	move "$beside/$1" old
	copy "$no_links/cwd/old" "$direct$place.part"
	move "$direct$place.part" "$direct$2"
	mv -T old gone
)

# copy_from_store PLACE NAME
copy_from_store() (
	make_transit
	copy "$direct$1" ./new
	record "$dir/placed" "$(birth_of new)"
	move new "$beside/$2"
	move "$direct$1" "$direct$place.part"
)
