#!/bin/sh
# Say by the exit status what is at the path $1 of a new Compose project; see enum place in ui/change/deploy.c. This runs on the
# host, in the operator's own login.
# shellcheck disable=SC2016 # code for sh
look='for name in compose.yaml compose.yml docker-compose.yaml docker-compose.yml; do [ ! -f "$1/$name" ] || exit 10; done
	[ ! -e "$1" ] && [ ! -h "$1" ] || exit 11
	[ -d "${1%/*}/" ] || exit 12'
above=$1
until [ -d "$above/" ]; do
	above=${above%/*}
done
if [ -x "$above/" ]; then
	exec sh -c "$look" sh "$1"
fi
exec sudo sh -c "$look" sh "$1"
