#!/bin/sh
# A red frame, or with the focus a red title, means that something in it is critical, and nothing else.
set -eu
src=${OPSDECK_SRCDIR:-$(cd "$(dirname "$0")/../.." && pwd)}
bin=$(pwd)/tests/screens
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_DATADIR="$src"
red=$(sed -n 's/^  frame-bad: {fg: "\(#[0-9a-f]*\)".*/\1/p' "$src/themes/dark.yml")

frame() # red|plain 'LINE;LINE'
{
	dir=$(mktemp -d "$tmp/XXXXXX") seen=plain
	"$bin/fill_store" "$dir/store"
	"$bin/play_server" "$dir/store" "$dir/sock" tampered
	echo "wait-for operator;$2;save-screen $dir/screen.svg" | tr ';' '\n' >"$dir/script"
	"$bin/screen" --script "$dir/script" --size 80x24 --now 2026-11-22T12:02:00Z --socket "$dir/sock" --theme dark "$dir/store"
	if grep -qF "$red" "$dir/screen.svg"; then seen=red; fi
	[ $seen = "$1" ] || { echo "FAIL: the frame is $seen after $2" && exit 1; }
}

frame red "pane-1;zoom"
frame red "pane-5;open"
frame plain "pane-2;zoom;wait-for ≠"
frame plain "pane-3;zoom;wait-for 2 of 3 votes"
frame plain "type :history;key enter"
frame plain "pane-6;open;wait-for check the host"
frame plain "pane-6;down;open;wait-for does not match its hash"
