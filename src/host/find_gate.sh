#!/bin/sh
# The command that the server sends with each request. gate.c sets $lib, $role and $has_shell.
# A forced command ignores it, so if it runs, the key is not confined.
# shellcheck disable=SC2154
echo "$has_shell"
# Sudo would refuse a login that the gate was not installed for, and report it as an attack.
if [ -e "$lib/login.$(id -un)" ]; then
	exec "$lib/gate-$role"
fi
echo 'the gate is not installed' >&2
exit 127
