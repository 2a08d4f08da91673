#!/bin/sh
# The man page's options are those of the command table; --update writes them. And --help fits a screen of 80x24.
set -eu
page=${OPSDECK_SRCDIR:-$(dirname "$0")/../..}/opsdeck.1
options=$(tests/tools/man_options)
wanted=$(OPTIONS=$options awk '/^\.SH / { old = 0 } !old; /^\.SH OPTIONS/ { old = 1; print ENVIRON["OPTIONS"] }' "$page")
[ "${1:-}" != --update ] || printf '%s\n' "$wanted" >"$page"
printf '%s\n' "$wanted" | diff -u "$page" - || { echo "run: make update-man"; exit 1; }
./opsdeck --help | awk 'length > 80 || NR > 23 { print "--help does not fit: " $0; bad = 1 } END { exit bad || !NR }'
