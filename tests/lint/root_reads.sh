#!/bin/sh
# Root prints no file from a directory of a service account, which could put a link in its place.
# The directories of the files listed here, and of these params' defaults, belong to root.
set -eu
roots='auth\.log|secure|messages|unattended-upgrades/.*'
params='falco_log|pf_filter_log|pf_system_log'
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
if awk '/^ *argv:/ { argv = $0 }
	/^ *sudo: true/ && argv ~ /\[[a-z\/]*\/(cat|head|tail),/ { print FILENAME ":" argv }' checks/*/check.yml |
	grep -Ev "/var/log/($roots)]|/etc/pve/[.](members|vmlist)]|[{]($params)[}]"; then
	echo "read these as the account that writes them: see opsdeck-as in docs/guide/checks.md" >&2
	exit 1
fi
