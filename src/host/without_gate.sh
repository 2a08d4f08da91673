#!/bin/sh
# Follows entries.sh in a script that the server sends to a login with a shell, on a host that has
# no gate. The entries come next. frame.c sets $lib and $sudo, the host's setting in fleet.yml.
# shellcheck disable=SC2154,SC2034
login=$(id -un)
# The host was enrolled in the meantime. The server will send its request to the gate.
if [ -n "$lib" ] && [ -e "$lib/login.$login" ]; then
	exit 126
fi
# Sudo may report a refusal to root as an attack, so call it only where it is known to work.
# Versions without a gate left this file for each login that had sudoers lines. It is not empty
# if sudo has refused one of them.
old_file=/var/lib/opsdeck-sudo/refused.$login
if [ "$login" = root ]; then
	as_root=''
elif [ "$sudo" = all ]; then
	as_root='sudo -n'
elif [ "$sudo" = lines ] && [ -e "$old_file" ] && [ ! -s "$old_file" ]; then
	as_root='sudo -n'
fi
