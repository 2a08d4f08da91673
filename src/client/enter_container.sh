#!/bin/sh
# Open a shell in the container $2 of the engine $1. This runs on the host, in the operator's own login.
set -- "$1" exec -it "$2" sh -c 'command -v bash >/dev/null && exec bash || exec sh'
if [ "$(id -u)" = 0 ] || { [ "$1" = docker ] && [ -w /var/run/docker.sock ]; }; then
	exec "$@"
fi
exec sudo "$@"
