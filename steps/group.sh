#!/bin/sh
# The phases of group.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

# field NUMBER: print that field of the group's entry.
field() {
	getent group "$object" | cut -d : -f "$1"
}

# ---- phases

do_state() {
	need_root
	command -v groupadd >/dev/null || refuse no-groupadd
	if getent group "$object" >/dev/null; then
		echo "gid $(field 3)"
	else
		echo absent
	fi
}

do_show() {
	case $verb:$state in
	add:absent)
		if [ -n "$p_gid" ] && getent group "$p_gid" >/dev/null; then
			refuse gid-taken gid="$p_gid"
		fi
		fact group-removed
		echo "revert remove $object"
		;;
	add:*) refuse exists ;;
	remove:absent) refuse no-group ;;
	remove:*)
		if [ -n "$(field 4)" ] && [ -z "$earlier" ]; then
			refuse has-members members="$(field 4)"
		fi
		fact files-stay
		fact group-added
		echo "revert add $object gid=$(old gid)"
		;;
	esac
}

# The group may be missing already, since userdel also removes an account's own group.
do_apply() {
	case $verb:$(field 3):$(field 4) in
	add:*) groupadd ${p_gid:+-g "$p_gid"} "$object" ;;
	remove::) ;;
	remove:*:) groupdel "$object" ;;
	*) refuse still-has-members members="$(field 4)" ;;
	esac
}

do_undo() {
	case $verb:$(old gid):$(field 3) in
	add::?*) groupdel "$object" ;;
	remove:?*:) groupadd -g "$(old gid)" "$object" ;;
	*) return 0 ;;
	esac
	fact state-restored
}
