#!/bin/sh
# The functions for the scripts under `detect`; see opsdeck-check(5). detect_software.c puts them before each script, with some
# of src/host/.
# shellcheck disable=SC3043 # dash and BusyBox ash have local
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C
export PATH LC_ALL
cd / || exit

# The echo of dash would turn a \n in somebody's file into a line break.
echo() {
	local IFS=' '
	printf '%s\n' "$*"
}

# Any account may have named a file, and could add lines of its own with a line break.
say() {
	case $* in
	*[[:cntrl:]]*) ;;
	*) printf 'opsdeck:%s\n' "$*" ;;
	esac
}

# words VERB NAME WORDS...: report these words. If one has unusual characters, print a note instead,
# so that the rest of the survey stays valid.
words() {
	local word
	for word; do
		case $word in
		'' | *[!A-Za-z0-9_./:@+=-]*)
			note "$(shown "$3") is left out: it has unusual characters"
			return
			;;
		esac
	done
	say "$@"
}

note() { say note "$@"; }
param() { words param "$@"; }
item() { words item "$@"; }

# Suggest a path to watch, unless it has a blank, which would split it into several patterns.
watch() {
	case $1 in
	*[[:space:]]*) ;;
	*) say watch "$1" ;;
	esac
}

# shown PLACE: print a path as it is, but only the start of a URL, which may contain a secret.
shown() {
	case $1 in
	/*) printf %s "$1" ;;
	*) printf '%s...' "${1%%[!A-Za-z0-9.-]*}" ;;
	esac
}
