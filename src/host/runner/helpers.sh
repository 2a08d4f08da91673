#!/bin/sh
# embed: verbatim
# Small functions for all parts of the runner.

# one_line TEXT: print it with ? for each control character.
one_line() {
	case $1 in
	*[[:cntrl:]]*) set -- "$(printf %s "$1" | tr '\001-\037\177' '?')" ;;
	esac
	printf '%s\n' "$1"
}

# Other accounts choose names and the targets of links, and must not add lines to a review. So echo
# expands no backslashes, and prints exactly one line if it writes to the output of `state` or `show`.
# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
echo() {
	local IFS=' '
	if [ "${1-}" = -n ]; then
		shift
		printf %s "$*"
	elif among 'state show' "${phase-}" && [ /proc/self/fd/1 -ef /proc/$$/fd/1 ]; then
		one_line "$*"
	else
		printf '%s\n' "$*"
	fi
}

# sync [-f] PATH...: without an option, the sync of uutils flushes every file system, and hangs with any of them.
sync() {
	if [ "$1" = -f ]; then
		command sync "$@"
	else
		command sync -d "$@"
	fi
}

# fact CODE [NAME=VALUE...]: report something that the step type's YAML words.
fact() {
	local line="fact $1" field
	shift
	for field; do
		case $field in
		*[[:cntrl:]%\"]*) field=$(one_line "$field" | sed 's/%/%25/g; s/"/%22/g') ;;
		esac
		line="$line ${field%%=*}=\"${field#*=}\""
	done
	printf '%s\n' "$line"
}

# refuse CODE [NAME=VALUE...], or refuse TEXT...
refuse() {
	case ${2-} in
	*=*)
		case $1${2%%=*} in
		*[!a-z0-9-]*) ;;
		*) set -- "$(fact "$@")" ;;
		esac
		;;
	esac
	one_line "refused: $*" >&2
	exit 3
}

sum() {
	set -- "$(sha256sum)"
	printf '%.64s\n' "$1"
}

# Print standard input as one line of base64.
encode() {
	base64 | tr -d '\n'
	echo
}

# True for up to seven digits without a leading zero, which are safe in shell arithmetic.
is_number() {
	case $1 in
	'' | 0?* | *[!0-9]* | ????????*) return 1 ;;
	esac
}

# Set $now to the time since the boot, in hundredths of a second.
read_clock() {
	read -r now _ </proc/uptime
	now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

# The sleep of BusyBox may not accept fractions.
nap() {
	if ! sleep "$1" 2>/dev/null; then
		sleep 1
	fi
}
