#!/bin/sh
# The phases of path.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`, after paths.sh.

# Print "absent", or "TYPE MODE UID GID [TARGET]" with a type of the MANIFEST.
describe() (
	refuse_links "$parent"
	if [ -d "$parent" ]; then
		enter
	fi
	# shellcheck disable=SC2119 # its argument is optional
	if [ ! -d "$parent" ] || ! exists; then
		echo absent
		exit
	fi
	# shellcheck disable=SC2046 # a list of words
	set -- $(stat -c '%A %a %u %g' "$name")
	case $1 in
	d*) printf 'dir %04o %s %s\n' "0$2" "$3" "$4" ;;
	-*) printf 'file %04o %s %s\n' "0$2" "$3" "$4" ;;
	l*) printf 'symlink 0777 %s %s %s\n' "$3" "$4" "$(readlink -n "$name" | tr -c '!-~' '?')" ;;
	*) refuse special-file ;;
	esac
)

# Set $type, $mode, $uid, $gid and $target from the output of `describe`, and refuse what the verb
# cannot change.
examine() {
	type=$1 mode=${2-} uid=${3-} gid=${4-} target=${5-}
	[ -z "$p_new" ] || [ "$type" = absent ] || refuse not-new
	case $verb:$type:$mode:${p_mode:-0} in
	directory:absent:* | link:absent:* | link:symlink:* | mode:dir:* | mode:file:0*:0* | remove:dir:* | remove:symlink:*) ;;
	directory:dir:*) has_wanted || refuse other-rights ;;
	mode:file:*) refuse file-with-special-bits ;;
	mode:symlink:*) refuse link-has-no-mode ;;
	remove:file:*) refuse is-file ;;
	*:absent:*) refuse absent ;;
	*) refuse name-taken-by-file ;;
	esac
}

# Refuse to destroy what a rollback could not restore.
refuse_loss() {
	case $verb:$type:$(ls -ld "$object" 2>/dev/null) in
	remove:dir:d?????????+*) refuse has-acl ;;
	mode:file:*)
		if [ -n "$p_owner$p_group" ] && [ -n "$(getcap "$object" 2>/dev/null)" ]; then
			refuse has-capabilities
		fi
		;;
	esac
}

# True if the examined path already has the owner, group and mode that the step asks for.
has_wanted() {
	among "$uid $(name_of passwd "$uid")" ${p_owner:+"$p_owner"} && among "$gid $(name_of group "$gid")" ${p_group:+"$p_group"} &&
		[ "${p_mode:-$mode}" = "$mode" ]
}

# Open the path as $held, so that chown and chmod cannot be redirected. Opening a pipe would block.
hold() {
	if [ ! -d "$name" ] && [ ! -f "$name" ]; then
		refuse neither-file-nor-directory
	fi
	open_path
}

identity() {
	stat -Lc '%d:%i %F' "$held" | sed 's/ empty//'
}

# Open the path. True if it is still the one that do_save has seen, or the copy of it that a
# later compose step has made.
is_same() {
	hold
	grep -qxF "$(identity)" "$dir/identity"
}

# give OWNER GROUP MODE: set them on the open path. Only with a fifth digit does chmod take a
# directory's set-group-ID bit away.
give() {
	if [ -n "$1$2" ]; then
		chown "$1${2:+:$2}" "$held"
	fi
	if [ -n "$3" ]; then
		chmod "0$3" "$held"
	fi
}

make_dir() {
	# Use mode 0. With 0700, an existing private directory could be mistaken for the new one.
	mkdir -m 0 "$name"
	hold
	# Change the owner only of the empty directory that was just made, not one that was moved
	# here.
	if [ "$(stat -Lc %u:%A "$held" | tr S -) $(ls -A "$held/")" != '0:d--------- ' ]; then
		refuse directory-swapped
	fi
	give "$@"
}

is_empty() {
	# shellcheck disable=SC2012 # no file name is parsed
	[ -z "$(ls -A "$object" | head -n 1)" ]
}

# ---- phases

do_state() {
	need_root
	if is_kernel "$object" || among '/dev/* /etc/pve/*' "$object/"; then
		refuse kernel-path
	fi
	# This runs before any approval, so describe only what is public or named in the boundary.
	if may_read "$object" || { ! is_barred "$object" && { is_reachable || has_line path "$verb" "$object" ''; }; }; then
		describe
	elif [ -n "$p_new" ]; then
		# Nothing is revealed, and do_save refuses if this is wrong.
		echo absent
	else
		echo unread
	fi
}

check_params() {
	case $verb:${p_to:+to}${p_new:+new}:$p_owner$p_group$p_mode in
	link:to: | directory::* | directory:new:* | mode::?* | remove::) ;;
	*) refuse path-params ;;
	esac
	if [ -z "$earlier" ]; then
		case $p_owner in
		*[!0-9]*) getent passwd "$p_owner" >/dev/null || refuse unknown-user user="$p_owner" ;;
		esac
		case $p_group in
		*[!0-9]*) getent group "$p_group" >/dev/null || refuse unknown-group group="$p_group" ;;
		esac
	fi
}

show_examined() {
	case $type in
	absent)
		if [ ! -d "$parent" ] && [ -z "$earlier" ] && { [ -z "$p_new" ] || is_reachable; }; then
			refuse parent-needed parent="$parent"
		fi
		if [ "$verb" != link ]; then
			fact new-directory owner="${p_owner:-$(name_of passwd "$new_owner")}" group="${p_group:-root}" mode="${p_mode:-0755}"
		fi
		echo "revert remove $object"
		;;
	symlink)
		fact now-link target="$target"
		case /$target/ in
		/-* | *[?\\]* | */../* | */./* | /?*//*) ;;
		*) echo "revert link $object to=$target" ;;
		esac
		;;
	*)
		fact now owner="$(name_of passwd "$uid")" group="$(name_of group "$gid")" mode="$mode"
		if [ "$verb" = remove ]; then
			if ! is_empty && [ -z "$earlier" ]; then
				refuse not-empty
			fi
			fact unless-empty
			echo "revert directory $object owner=$uid group=$gid mode=$mode"
		elif has_wanted; then
			if [ -z "$earlier" ]; then
				fact unchanged
			fi
			echo revert
		else
			echo "revert mode $object${p_owner:+ owner=$uid}${p_group:+ group=$gid}${p_mode:+ mode=$mode}"
		fi
		;;
	esac
}

do_show() {
	check_params
	case $verb in
	directory) fact directory-removed ;;
	mode) fact mode-back ;;
	*) fact as-before ;;
	esac
	case $verb:$object in
	link:* | remove:*)
		show_validator
		show_lockout
		;;
	# sshd ignores the keys in a home that others can write.
	*/.ssh | "$verb:/root" | "$verb:/home/${object##*/}") show_access ;;
	*) show_lockout | grep -v '^needs' || true ;;
	esac
	# After earlier steps, warn even if the path is public now: they may restrict it first.
	case $verb:$p_mode:$earlier:$state in
	mode:*::file\ ???[4-7]\ * | mode:*::dir\ ???[1357]\ *) ;;
	mode:???[4-7]:*:file\ * | mode:???[4-7]:*:unread) fact becomes-readable ;;
	mode:???[1357]:*:dir\ * | mode:???[13]:*:unread) fact becomes-enterable ;;
	esac
	if was unread; then
		fact unread path="$object"
		return
	fi
	# shellcheck disable=SC2086 # a list of words
	examine $state
	refuse_loss
	show_examined
}

do_save() {
	local stamp
	case $verb in
	link | remove) try_validator_before ;;
	esac
	describe >"$dir/was"
	if ! was unread && [ -z "$earlier$p_new" ] && [ "$(cat "$dir/was")" != "$state" ]; then
		refuse changed-since-start
	fi
	# shellcheck disable=SC2046 # a list of words
	examine $(cat "$dir/was")
	refuse_loss
	if [ "$verb" = mode ]; then
		enter
		hold
		identity >"$dir/identity"
		acls_of "$held" >"$dir/acls"
		# The saved owner and mode must be those of the open file, since a rollback gives them to it.
		[ "$(stat -Lc '%04a %u %g' "$held")" = "$mode $uid $gid" ] || refuse path-swapped
		if [ ! -d "$held" ]; then
			examine file "$mode"
		fi
	fi
	# The rollback must not give one link's target to the owner of another.
	if [ "$type" = symlink ]; then
		enter
		stamp=$(stat -c "$uid $gid %i %z" "$name")
		readlink "$name" >"$dir/target"
		[ "$(stat -c '%u %g %i %z' "$name")" = "$stamp" ] || refuse path-swapped
	fi
}

# Apply the verb to the examined path.
change_path() {
	enter
	case $verb:$type in
	directory:dir) return ;;
	directory:absent) make_dir "$new_owner" "${p_group:-0}" "${p_mode:-0755}" ;;
	link:*) ln -sfT "$p_to" "$name" ;;
	mode:*)
		is_same || refuse path-swapped
		give "$p_owner" "$p_group" "$p_mode"
		;;
	remove:symlink) rm "$name" ;;
	remove:dir)
		if is_empty; then
			rmdir "$name"
		else
			fact not-empty-stays
		fi
		;;
	esac
	if [ "$verb" = link ] && [ ! -e "$name" ]; then
		fact target-missing
	fi
	sync .
	echo "result $(describe)"
}

do_apply() {
	# shellcheck disable=SC2046 # a list of words
	examine $(cat "$dir/was")
	change_path
}

# repeat_mode TYPE MODE UID GID: the step has found these. Give the restored path the step's whole result,
# unless it is less open than that, which would reveal more than the operator has agreed to.
repeat_mode() {
	enter
	hold
	read -r mode uid gid <<-END
		$(stat -Lc '%a %u %g' "$held")
	END
	if [ "$(identity | cut -d ' ' -f 2-)" != "$(sed -n '1s/^[^ ]* //p' "$dir/identity")" ] ||
		[ "$uid:${p_group:-$gid}" != "$3:${p_group:-$4}" ] || [ $((0$2 & ~0$mode)) != 0 ] ||
		[ "$(acls_of "$held")" != "$(cat "$dir/acls")" ]; then
		refuse differs-there
	fi
	give "${p_owner:-$3}" "${p_group:-$4}" "${p_mode:-$2}"
}

# A later compose step has replaced the path with older data.
do_repeat() {
	local found
	found=$(describe)
	# shellcheck disable=SC2046 # a list of words
	set -- $(cat "$dir/was")
	case $verb:$1:$found in
	mode:*:absent | remove:*:absent | directory:dir:dir*) return 0 ;;
	directory:dir:*) p_mode=$2 p_owner=$3 p_group=$4 ;;
	directory:*) p_mode=${p_mode:-0755} p_owner=$new_owner p_group=${p_group:-0} p_new='' ;;
	esac
	# shellcheck disable=SC2086 # a list of words
	examine $found
	if [ "$verb" != mode ]; then
		change_path
	elif ! has_wanted; then
		repeat_mode "$@"
	fi
}

do_validate() {
	case $verb in
	link | remove) run_validator ;;
	esac
}

do_undo() {
	if [ "$(describe)" = "$(cat "$dir/was")" ]; then
		return 0
	fi
	# shellcheck disable=SC2046 # a list of words
	examine $(cat "$dir/was")
	enter
	case $verb:$type in
	directory:absent)
		if ! is_empty; then
			fact not-empty-stays
			return
		fi
		rmdir "$name"
		;;
	link:absent)
		if [ -h "$name" ]; then
			rm "$name"
		fi
		;;
	*:symlink)
		# shellcheck disable=SC2119 # its argument is optional
		if exists && [ ! -h "$name" ]; then
			refuse name-taken-now
		fi
		# Make the link where nobody can swap it before chown.
		enter_stage
		ln -s -- "$(cat "$dir/target")" "$staged"
		chown -h "$uid:$gid" "$staged"
		# The mv of BusyBox would follow a link to a directory.
		if [ -d "../$name" ] && ! mv --version >/dev/null 2>&1; then
			rm "../$name"
		fi
		leave_stage
		;;
	remove:dir) make_dir "$uid" "$gid" "$mode" ;;
	mode:*)
		if ! is_same; then
			fact replaced-stays
			return
		fi
		give "$uid" "$gid" "$mode"
		;;
	esac
	fact state-restored
}
