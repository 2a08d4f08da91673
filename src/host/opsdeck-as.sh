#!/bin/sh
# embed: verbatim

# opsdeck-as ACCOUNT[:GROUP] PROGRAM [ARGUMENT...]: run a command of a check as another account.
# The installed file begins with as_account.sh.
PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
export PATH LC_ALL

if [ $# -lt 2 ]; then
	echo 'usage: opsdeck-as ACCOUNT[:GROUP] PROGRAM [ARGUMENT...]' >&2
	exit 125
fi

account=$1
shift
# Each check has its own time limit. These 600 seconds apply if the caller sets none.
as_account "$account" 600 "$@"
