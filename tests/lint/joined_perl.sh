#!/bin/sh
# The hosts' Perl programs are joined from several files, which share one scope. Each compiles without a warning.
# The unprivileged parts are left out: they compile only inside the program that loads them.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"

programs=$(awk -F '"' '/^#include ".*\.pl\.inc"/ && !/unprivileged/ { sub(/\.inc$/, "", $2); sub(/^host/, "src/host", $2); files = files " " $2; next }
	files { print files; files = "" }' src/config/runner/files.c)
[ -n "$programs" ]
echo "$programs" | while read -r files; do
	# shellcheck disable=SC2086 # several files
	said=$(cat $files | perl -c 2>&1) || true
	[ "$said" = '- syntax OK' ] || { printf '%s:\n%s\n' "$files" "$said" && exit 1; }
done
