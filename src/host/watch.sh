#!/bin/sh
# embed: verbatim
# Defines list_watched, which describes the watched files of a host. The runner reads this file, and
# so does the login of a host without a runner. Both define these functions:
#
#   as_anybody COMMAND...   run it with the rights that every account has
#   may_hash PATH           true if the server may learn about it, even inside a closed folder
#   may_read, is_barred, enter_folder, open_file, encode, refuse, name_digest, is_sealed, keep_copy
#                           as the runner describes them
#
# The request has the lines "path PATTERN", "known PREFIX PATH" and "keep". The answer has these:
#
#   entry public|closed MODE UID GID PATH   MODE is st_mode in hex
#   link BASE64 PATH
#   sum SHA256 PATH                         only if the server may read the file
#   id ID PATH                              a keyed hash
#   data BASE64 PATH                        unless the request knows its sum or its id
#   blind WHY PATH                          something here cannot be watched
# shellcheck disable=SC2046,SC2086,SC2154
content_max_bytes=1048576
hashed_max_bytes=67108864
entries_max=1000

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

# describe_content SIZE. A link may have taken the file's place by now. So either read without any
# rights, or follow no link.
describe_content() (
	[ -f "$object" ] || exit
	size=$1 readable=yes source=$object
	set -- as_anybody
	if [ "$access" != public ] && [ -z "$folder" ]; then
		source=/proc/self/fd/3
		open_file "$object" && [ -f $source ] || exit
		{ may_read "$object" && [ "$(stat -Lc %h $source)" = 1 ]; } || readable=
		set --
	fi
	if [ "$size" -gt $hashed_max_bytes ]; then
		printf 'blind large %s\n' "$object"
		exit
	fi
	if [ "$size" -gt $content_max_bytes ]; then
		"$@" test -r "$source" || exit
		digest=$("$@" head -c $hashed_max_bytes "$source" | sha256sum) readable='' keep=''
	else
		data=$("$@" head -c $content_max_bytes "$source" | encode)
		[ -n "$data" ] || "$@" test -r "$source" || exit
		digest=$(printf %s "$data" | base64 -d | sha256sum)
	fi
	digest=${digest%% *}
	name_digest "$digest"
	printf 'id %s %s\n' "$id" "$object"
	[ -z "$keep" ] || printf %s "$data" | base64 -d | keep_copy "$id" limited
	[ -n "$readable" ] && ! is_known "$id" && ! is_sealed "$id" || exit
	printf 'sum %s %s\n' "$digest" "$object"
	shorten "$digest"
	is_known "$prefix" || printf 'data %s %s\n' "${data:--}" "$object"
) </dev/null 2>/dev/null

# Standard input has "MODE UID GID SIZE DEVICE ./NAME" for each entry, a folder before what is in it.
# $closed is the outermost folder on the way that is not open to all, or "-".
describe_entries() {
	count=0 outer=$closed device=
	while IFS= read -r line; do
		if [ "$line" = odd ]; then
			printf 'blind name %s\n' "$root"
			continue
		fi
		object=$parent${line#* .}
		set -- ${line%% .*}
		case $object in
		"$closed"/*) may_hash "$object" || continue ;;
		*) closed=$outer ;;
		esac
		if is_barred "$object"; then
			[ "$closed" != - ] || closed=$object
			continue
		fi
		count=$((count + 1))
		if [ $count -gt $entries_max ]; then
			printf 'blind many %s\n' "$root"
			return
		fi
		access=closed
		[ "$closed" != - ] || [ $((0x$1 & 4)) = 0 ] || access=public
		printf 'entry %s %s %s %s %s\n' $access "$1" "$2" "$3" "$object"
		[ $((0x$1 >> 12)) != 4 ] || [ "${device:=$5}" = "$5" ] || printf 'blind mount %s\n' "$object"
		describe_entry $((0x$1)) "$4"
	done
}

# describe_entry MODE SIZE: all but the small public files, which describe_public takes in one go.
describe_entry() {
	case $(($1 >> 12)):$access:$object in
	4:*)
		{ [ -r "$object" ] && [ -x "$object" ]; } || printf 'blind unread %s\n' "$object"
		[ $(($1 & 5)) != 5 ] && [ "$closed" = - ] || return 0
		closed=$object
		may_hash "$object/-" || printf 'blind closed %s\n' "$object"
		;;
	10:*) printf 'link %s %s\n' "$(readlink -n "$object" | encode)" "$object" ;;
	8:closed:* | 8:*\\*) describe_content "$2" ;;
	8:*) [ "$2" -le $content_max_bytes ] || describe_content "$2" ;;
	esac
}

describe_public() {
	as_anybody find "$root" -xdev -name '*[[:cntrl:]\\]*' -prune -o -type f -perm -004 \
		-size -$((content_max_bytes + 1))c -exec sha256sum {} + 2>/dev/null | head -n $entries_max |
		while IFS= read -r line; do
			object=${line#*  }
			shorten "${line%% *}"
			if is_barred "$object"; then
				continue
			elif is_known "$prefix"; then
				printf 'sum %s %s\n' "${line%% *}" "$object"
			else
				access=public
				describe_content 0
			fi
		done
}

# Set $closed for the way to $parent, and $linked if a link is on that way.
examine_way() {
	closed=- linked='' above=$parent
	set --
	while [ -n "$above" ]; do
		set -- "$above" "$@"
		above=${above%/*}
	done
	[ $# -gt 0 ] || return 0
	for mode in $(stat -c %A "$@" 2>/dev/null); do
		case $closed:$mode in
		*:l*) linked=yes && return ;;
		-:d*[-T]) [ -n "$folder" ] || closed=$1 ;;
		esac
		shift
	done
}

# Enter the folder above $root, or say why not. Tell nothing about a closed folder that the
# boundary does not open, and nothing about what lies behind a link.
enter_parent() {
	parent=${root%/*}
	examine_way
	if is_barred "$root"; then
		why=never
	elif [ "$closed" != - ] && ! may_hash "$1" && ! may_hash "$1/-"; then
		why=closed
	elif [ -n "$linked" ]; then
		why='link'
	elif enter_folder "$parent/"; then
		return 0
	elif [ -x "$parent/" ]; then
		why='link'
	else
		[ ! -d "$parent/" ] && [ "$closed" = - ] || [ "$(id -u)" = 0 ] && return 1
		why=closed
	fi
	printf 'blind %s %s\n' $why "$1"
	return 1
}

describe_root() (
	root=$1
	enter_parent "$root" || exit 0
	find "./${root##*/}" -xdev -name '*[[:cntrl:]]*' -prune -exec echo odd ';' -o \
		-exec stat -c '%f %u %g %s %d %n' {} + 2>/dev/null | describe_entries
	[ "$closed" != - ] || describe_public
)

# describe_pattern START REST: the paths that begin with the text START, and go on like the pattern
# REST. Each * is expanded from within its folder.
describe_pattern() (
	case $2 in
	*\**) ;;
	*)
		describe_root "$1$2"
		exit
		;;
	esac
	plain=${2%%\**}
	rest=${2#"${plain%/*}"/}
	root=$1${plain%/*}/-
	enter_parent "$1$2" || exit 0
	if ! may_hash "$1$2" && ! may_hash "$1$2/-" && ! as_anybody test -r "$parent/"; then
		printf 'blind closed %s\n' "$1$2"
		exit
	fi
	step=${rest%%/*}
	set +f
	set -- ./$step
	set -f
	for name; do
		case $name in
		./. | ./..) ;;
		*[[:cntrl:]]*) printf 'blind name %s\n' "${parent:-/}" ;;
		*) { [ ! -e "$name" ] && [ ! -h "$name" ]; } || describe_pattern "$parent${name#.}" "${rest#"$step"}" ;;
		esac
	done
)

list_watched() {
	keep='' wanted='' known='
'
	while read -r key rest; do
		case $key in
		path) wanted="$wanted $rest" ;;
		known) known="$known$rest
" ;;
		keep) keep=yes ;;
		*) refuse "invalid request" ;;
		esac
	done
	for each in $wanted; do
		case $each/ in
		[!/]* | *[!!-~]* | *[?[\\]* | */../* | */./* | *//*) refuse "invalid path to watch" ;;
		esac
		describe_pattern '' "$each"
	done
	echo end
}
