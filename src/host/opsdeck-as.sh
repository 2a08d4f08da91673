#!/bin/sh
# embed: verbatim

# opsdeck-as ACCOUNT[:GROUP] PROGRAM [ARGUMENT...]: run a command of a check as another account.
# The installed file begins with as_account.sh.
PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
export PATH LC_ALL

usage() {
	echo 'usage: opsdeck-as ACCOUNT[:GROUP] PROGRAM [ARGUMENT...], without blanks in any word' >&2
	exit 125
}

if [ $# -lt 2 ]; then
	usage
fi
# sudo compares the arguments as one string, so the caller could join two of them with a blank.
for word; do
	case $word in
	'' | *[[:space:]]*) usage ;;
	esac
done

account=$1
shift
# The check has its own time limit. This one holds for a caller who sets none.
as_account "$account" 600 "$@"
