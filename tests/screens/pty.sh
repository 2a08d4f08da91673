#!/bin/sh
# Run the cockpit on a pseudo-terminal, over an invented store: see pty.c.
set -eu
bin=$(pwd)/tests/screens
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
export LC_ALL=C.UTF-8 HOME="$tmp"
unset XDG_CONFIG_HOME TMUX STY || true
"$bin/fill_store" "$tmp/store"
"$bin/pty" "$bin/screen" "$tmp/store"
