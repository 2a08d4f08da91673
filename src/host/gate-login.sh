#!/bin/sh
# shellcheck disable=SC2154 # the installed file sets $lib first
# embed: verbatim

# This file is installed as gate-read and gate-apply. Each is the forced command of one of the
# server's keys, and the login shell of that key's account. Only its name decides the role: it
# ignores its arguments and SSH_ORIGINAL_COMMAND, and passes on none of the client's variables.
role=${0##*-}

# Root needs no sudo, and neither does a login that has the gate in its own home.
# shellcheck disable=SC3067 # dash and BusyBox ash have -O
if [ -O "$lib/opsdeck-gate" ]; then
	exec /usr/bin/env -i HOME="$HOME" "$lib/opsdeck-gate" "$role"
fi

/usr/bin/env -i PATH=/usr/bin:/bin:/usr/local/bin sudo -n "$lib/opsdeck-gate" "$role"
status=$?
# The gate never exits with 1, so sudo has refused. Sudo may report each attempt to root as an
# attack, and this status makes the server wait before it tries again.
if [ $status = 1 ]; then
	exit 77
fi
exit $status
