#!/bin/sh
# embed: verbatim
# Defines list_watched, which describes the watched files of a host. The runner reads this file, and
# so does the login of a host without a runner. Both define these functions:
#
#   as_anybody COMMAND...   run it with the rights that every account has
#   may_hash PATH           true if the server may learn about it, even inside a closed directory
#   may_read, is_barred, is_kernel, enter_dir, open_file, encode, refuse, name_digest,
#   is_sealed, keep_copy    as the runner describes them
#
# The request has the lines "path PATTERN", "known PREFIX PATH" and "keep". The answer has these:
#
#   entry public|closed MODE UID GID PATH   MODE is st_mode in hex
#   link BASE64 PATH
#   sum SHA256 PATH                         only if the server may read the file
#   id ID PATH                              a keyed hash
#   data BASE64 PATH                        unless the request knows its sum or its id
#   blind WHY PATH                          something here cannot be watched
#
# This runs in every sweep, so it starts as few processes as it can. The functions share $root (the
# path being listed), its $parent, $object (the current entry), its $access, and $closed. They change the
# working directory. Lists of paths have one on each line, since no path has control characters.
# shellcheck disable=SC3043,SC2046,SC2086,SC2154
content_max_bytes=1048576
hashed_max_bytes=67108864
entries_max=1000
roots_at_once=100
line_end='
'

# is_known PREFIX: true if the server has this hash for $object.
is_known() {
	case $known in
	*"
$1 $object
"*) ;;
	*) return 1 ;;
	esac
}

# Set $prefix to the first 16 digits of a SHA-256.
shorten() {
	prefix=${1%????????????????????????????????????????????????}
}

# describe_content SIZE: print the hashes and content of $object. A link may have replaced the file
# by now, so either read without privileges, or follow no link.
describe_content() (
	[ -f "$object" ] || exit
	local size="$1" readable=yes source="$object" data digest prefix
	if [ "$access" != public ] && is_kernel "$object"; then
		printf 'blind unread %s\n' "$object"
		exit
	fi
	set -- as_anybody
	if [ "$access" != public ] && [ -z "$own_dir" ]; then
		source=/proc/self/fd/3
		if ! open_file "$object"; then
			exit
		fi
		[ -f $source ] || exit
		# An account could have hard-linked a protected file to a path that the boundary
		# allows.
		if ! may_read "$object" || [ "$(stat -Lc %h $source)" != 1 ]; then
			readable=
		fi
		set --
	elif [ -n "$own_dir" ]; then
		# An account other than root cannot drop its rights, and has secrets of its own.
		source=/proc/self/fd/3
		if ! open_file "$object"; then
			exit
		fi
		case $access:$(stat -Lc %A $source) in
		public:-??????r* | closed:-*) ;;
		*) exit ;;
		esac
	fi
	if [ "$size" -gt $hashed_max_bytes ]; then
		printf 'blind large %s\n' "$object"
		exit
	fi
	if [ "$size" -gt $content_max_bytes ]; then
		readable='' keep=''
	fi
	if [ -z "$readable$keep" ]; then
		"$@" test -r "$source" || exit
		digest=$("$@" head -c $hashed_max_bytes "$source" | sha256sum)
	else
		data=$("$@" head -c $content_max_bytes "$source" | encode)
		if [ -z "$data" ] && ! "$@" test -r "$source"; then
			exit
		fi
		digest=$(printf %s "$data" | base64 -d | sha256sum)
	fi
	digest=${digest%% *}
	name_digest "$digest"
	printf 'id %s %s\n' "$id" "$object"
	if [ -n "$keep" ]; then
		printf %s "$data" | base64 -d | keep_copy "$id" limited
	fi
	# A plain hash would confirm a guess, so it is as secret as the content.
	if [ -z "$readable" ] || is_known "$id" || is_sealed "$id"; then
		exit
	fi
	printf 'sum %s %s\n' "$digest" "$object"
	shorten "$digest"
	if ! is_known "$prefix"; then
		printf 'data %s %s\n' "${data:--}" "$object"
	fi
) </dev/null 2>/dev/null

# Standard input has "MODE UID GID SIZE DEVICE ./NAME" for each entry, a directory before what is in it.
# $closed is the outermost directory on the way that is not open to all, or "-".
# The status is 1 if there is no plain file, and 2 if there are many entries, even barred ones.
describe_entries() {
	local lines=0 count=0 files=0 outer="$closed" device='' line object access
	while IFS= read -r line; do
		lines=$((lines + 1))
		if [ "$line" = odd ]; then
			printf 'blind name %s\n' "$root"
			continue
		fi
		object=$parent${line#* .}
		set -- ${line%% .*}
		case $object in
		# In a directory that is not public, even listing a name needs a line of the
		# boundary.
		"$closed"/*) may_hash "$object" || continue ;;
		*) closed=$outer ;;
		esac
		if is_barred "$object"; then
			if [ "$closed" = - ]; then
				closed=$object
			fi
			continue
		fi
		count=$((count + 1))
		if [ $count -gt $entries_max ]; then
			printf 'blind many %s\n' "$root"
			return 2
		fi
		access=closed
		if [ "$closed" = - ] && [ $((0x$1 & 4)) != 0 ]; then
			access=public
		fi
		# Proxmox takes the write bits away while the node has no quorum.
		case $object:$1 in
		/etc/pve/*:??[0-7]?) set -- "$(printf %x $((0x$1 | 0200)))" "$2" "$3" "$4" "$5" ;;
		esac
		printf 'entry %s %s %s %s %s\n' $access "$1" "$2" "$3" "$object"
		# find does not descend into a directory on another file system.
		if [ $((0x$1 >> 12)) = 4 ] && [ "${device:=$5}" != "$5" ]; then
			printf 'blind mount %s\n' "$object"
		fi
		describe_entry $((0x$1)) "$4"
		files=$((files + (0x$1 >> 12 == 8)))
	done
	return $((files == 0 ? 1 : lines > entries_max ? 2 : 0))
}

# describe_entry MODE SIZE: describe $object, unless it is a small public file. describe_public
# handles those in one batch.
describe_entry() {
	# The types are 4 for a directory, 8 for a plain file, and 10 for a link.
	case $(($1 >> 12)):$access:$object in
	4:*)
		if [ ! -r "$object" ] || [ ! -x "$object" ]; then
			printf 'blind unread %s\n' "$object"
		fi
		if [ $(($1 & 5)) = 5 ] || [ "$closed" != - ]; then
			return 0
		fi
		closed=$object
		if ! may_hash "$object/-"; then
			printf 'blind closed %s\n' "$object"
		fi
		;;
	10:*) printf 'link %s %s\n' "$(readlink -n "$object" | encode)" "$object" ;;
	8:closed:* | 8:*\\*) describe_content "$2" ;;
	8:*)
		if [ "$2" -gt $content_max_bytes ]; then
			describe_content "$2"
		fi
		;;
	esac
}

# describe_public ROOT...: hash their small public files without privileges. sha256sum would escape
# a name with a backslash.
describe_public() {
	local count=0 line object access prefix
	cd / || return
	as_anybody find "$@" -xdev -name '*[[:cntrl:]\\]*' -prune -o -type f -perm -004 \
		-size -$((content_max_bytes + 1))c -exec sha256sum {} + 2>/dev/null |
		while [ $((count += 1)) -le $(($# * entries_max)) ] && IFS= read -r line; do
			object=${line#*  }
			shorten "${line%% *}"
			if is_barred "$object"; then
				continue
			# Without a runner, sha256sum had the login's rights, and may have followed a link.
			elif [ "$own_dir" != none ] && is_known "$prefix"; then
				printf 'sum %s %s\n' "${line%% *}" "$object"
			else
				access=public
				describe_content 0
			fi
		done
}

# Do that for the $waiting_count roots in the list $waiting.
describe_waiting() {
	IFS=$line_end
	set -- $waiting
	unset IFS
	waiting='' waiting_count=0
	[ $# = 0 ] || describe_public "$@"
}

# note_ways PATH...: add "link PATH", "closed PATH" or "other PATH" to the list $ways. Each path is
# inside the one before it.
note_ways() {
	local mode
	for mode in $(stat -c %A "$@" 2>/dev/null); do
		case $own_dir:$mode in
		*:l*) mode='link' ;;
		:d*[-T]) mode=closed ;;
		*) mode=other ;;
		esac
		ways="$ways$mode $1$line_end"
		[ $mode != link ] || return 0
		shift
	done
	for mode; do
		ways="${ways}other $mode$line_end"
	done
}

# Examine the path $parent. Set $closed to its first directory that others cannot enter, and $linked
# if it contains a symbolic link. Most paths share directories, and each is examined once.
examine_way() {
	local above="$parent"
	closed=- linked=''
	set --
	while [ -n "$above" ]; do
		set -- "$above" "$@"
		above=${above%/*}
	done
	while [ $# -gt 0 ] && [ -z "$linked" ]; do
		case $ways in
		*"${line_end}other $1$line_end"*) ;;
		*"${line_end}closed $1$line_end"*) [ "$closed" != - ] || closed=$1 ;;
		*"${line_end}link $1$line_end"*) linked=yes ;;
		*) note_ways "$@" && continue ;;
		esac
		shift
	done
}

# is_unwatchable PATH: of the kernel's files, only settings can be watched, not processes or devices.
is_unwatchable() {
	case $1 in
	/proc/[a-z]* | /sys/*) return 1 ;;
	esac
	is_kernel "$1"
}

# Enter the directory above $root, or print why that fails. Reveal nothing about a protected
# directory that the boundary does not allow, nor about the target of a link.
enter_parent() {
	local why linked
	parent=${root%/*}
	examine_way
	if is_barred "$root"; then
		why=never
	elif is_unwatchable "$root"; then
		why=unread
	elif [ "$closed" != - ] && ! may_hash "$1" && ! may_hash "$1/-"; then
		why=closed
	elif [ -n "$linked" ]; then
		why='link'
	elif enter_dir "$parent/"; then
		return 0
	elif [ -x "$parent/" ]; then
		why='link'
	elif [ ! -d "$parent/" ] && [ "$closed" = - ]; then
		return 1 # it does not exist
	elif [ "$(id -u)" = 0 ]; then
		return 1 # nothing is closed to root, so it does not exist
	else
		why=closed
	fi
	printf 'blind %s %s\n' $why "$1"
	return 1
}

# Test for a link first, since its target may be on a mount that hangs.
exists() { [ -h "$1" ] || [ -e "$1" ]; }

# stat_tree ./NAME: print the input of describe_entries, and exit. NAME has no control characters.
stat_tree() {
	local format='%f %u %g %s %d %n'
	if [ -h "$1" ] || [ ! -d "$1" ]; then
		exec stat -c "$format" "$1"
	fi
	# A line break in a name must not forge an entry.
	exec find "$1" -xdev -name '*[[:cntrl:]]*' -prune -exec echo odd ';' -o -exec stat -c "$format" {} +
}

describe_root() {
	local root="$1" parent closed
	enter_parent "$root" && exists "./${root##*/}" || return 0
	stat_tree "./${root##*/}" 2>/dev/null | describe_entries
	case $?:$closed in
	0:-) waiting=$waiting$root$line_end waiting_count=$((waiting_count + 1)) ;;
	# It must not use up the share of the others.
	2:-) describe_public "$root" ;;
	esac
	[ $waiting_count -lt $roots_at_once ] || describe_waiting
}

# describe_pattern START REST: describe the paths that begin with the text START, and go on like the
# pattern REST.
describe_pattern() {
	case $2 in
	*\**) expand_pattern "$1" "$2" ;;
	*) describe_root "$1$2" ;;
	esac
}

# expand_pattern START REST: expand the first * from within its directory.
expand_pattern() {
	local plain rest root parent closed step name found=''
	plain=${2%%\**}
	rest=${2#"${plain%/*}"/}
	root=$1${plain%/*}/-
	enter_parent "$1$2" || return 0
	# Expanding a pattern reveals names, so the directory must be readable or opened by the boundary.
	if ! may_hash "$1$2" && ! may_hash "$1$2/-" && ! as_anybody test -r "$parent/"; then
		printf 'blind closed %s\n' "$1$2"
		return
	fi
	step=${rest%%/*}
	set +f
	set -- ./$step
	set -f
	for name; do
		case $name in
		# The pattern .* also matches . and .., which must be skipped.
		./. | ./..) ;;
		*[[:cntrl:]]*) printf 'blind name %s\n' "${parent:-/}" ;;
		*) ! exists "$name" || found=$found$name$line_end ;;
		esac
	done
	IFS=$line_end
	set -- $found
	unset IFS
	for name; do
		describe_pattern "$parent${name#.}" "${rest#"$step"}"
	done
}

list_watched() {
	local key rest each keep='' wanted='' known="$line_end" ways="$line_end" waiting='' waiting_count=0
	while read -r key rest; do
		case $key in
		path) wanted="$wanted $rest" ;;
		known) known=$known$rest$line_end ;;
		keep) keep=yes ;;
		*) refuse "invalid request" ;;
		esac
	done
	# Cache the kernel mounts now, or each subshell would look them up again.
	is_kernel /
	for each in $wanted; do
		case $each/ in
		# Another spelling of a path would get around the patterns of the boundary.
		[!/]* | *[!!-~]* | *[?[\\]* | */../* | */./* | *//*) refuse "invalid path to watch" ;;
		esac
		describe_pattern '' "$each"
	done
	describe_waiting
	echo end
}
