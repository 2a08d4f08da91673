#!/bin/sh
# Run the cockpit on a pseudo-terminal, over an invented store: see pty.c.
set -eu
bin=$(pwd)/tests/screens
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
export LC_ALL=C.UTF-8 HOME="$tmp"
unset XDG_CONFIG_HOME TMUX STY || true
export TERMINFO="$tmp/terminfo"
printf '%s\n' 'sixteen|xterm with 16 colours,' \
	' colors#16, pairs#256, setaf=\E[%?%p1%{8}%<%t3%p1%d%e9%p1%{8}%-%d%;m,' \
	' setab=\E[%?%p1%{8}%<%t4%p1%d%e10%p1%{8}%-%d%;m, use=xterm,' >"$tmp/sixteen"
tic -o "$TERMINFO" "$tmp/sixteen"
"$bin/fill_store" "$tmp/store"
"$bin/pty" "$bin/screen" "$tmp/store"
