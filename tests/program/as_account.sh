#!/bin/sh
# A program that runs under another account gets nothing of root's.
# shellcheck disable=SC2016,SC2154
set -eu
if [ "$(id -u)" != 0 ]; then
	echo "only root can change its account"
	exit 77
fi
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

# shellcheck source=src/host/as_account.sh
. "$src/src/host/as_account.sh"
cat "$src/src/host/as_account.sh" "$src/src/host/opsdeck-as.sh" >"$tmp/opsdeck-as"

step='the account'
is "$(sh "$tmp/opsdeck-as" daemon id)" "$(id daemon)"
refused 125 'there is no account nonesuch' sh "$tmp/opsdeck-as" nonesuch id

step='another group'
is "$(as_account daemon:4 60 id -G)" 4
is "$(as_account 64123:64123 60 id -u)" 64123

step='output, errors and exit status'
is "$( (as_account daemon 60 sh -c 'echo out; echo error >&2; exit 3') 2>"$tmp/errors" || echo $?)" "$(printf 'out\n3')"
is "$(cat "$tmp/errors")" error

step='variables and working directory'
export SECRET=hunter2
lacks "$(as_account daemon 60 env)" hunter2
is "$(cd "$tmp" && as_account daemon 60 pwd)" /

step='descriptors'
(as_account daemon 60 ls -l /proc/self/fd/) <"$tmp/errors" >"$tmp/out" 2>&1 3>&1 7>&1
has "$(cat "$tmp/out")" '1 -> pipe'
lacks "$(cat "$tmp/out")" "$tmp"

step='the session'
if [ "$(as_account daemon 60 cut -d ' ' -f 6 /proc/self/stat)" = "$(cut -d ' ' -f 6 /proc/self/stat)" ]; then
	fail "it shares root's terminal"
fi

step='a program that ignores the time limit'
pid=$(as_account daemon 2 sh -c 'trap "" TERM; echo $$; exec sleep 400') || true
has_ended() { ! grep -qs sleep "/proc/$pid/cmdline"; }
[ -z "$pid" ] || wait_for has_ended
