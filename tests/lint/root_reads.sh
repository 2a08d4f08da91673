#!/bin/sh
# Root prints no file from a folder of a service account, which could put a link in its place.
# The folders of the files listed here belong to root.
set -eu
roots='auth\.log|secure|messages|filter\.log|system\.log|falco/events\.log|unattended-upgrades/.*'
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
if awk '/^ *argv:/ { argv = $0 }
	/^ *sudo: true/ && argv ~ /\[[a-z\/]*\/(cat|head|tail),/ { print FILENAME ":" argv }' checks/*/check.yml |
	grep -Ev "/var/log/($roots)[]}]"; then
	echo "read these as the account that writes them: see setpriv in checks/README.md" >&2
	exit 1
fi
