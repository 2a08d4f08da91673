#!/bin/sh
# sh -c SCRIPT FILE COMMAND...: replaces FILE with the output of COMMAND, but only if that succeeds.
umask 077
new=$(mktemp -- "$0.XXXXXX") || exit
trap 'rm -f -- "$new"' EXIT
"$@" >"$new" || exit
sync -- "$new" || exit
mv -T -- "$new" "$0"
