#!/bin/sh
# A cursor key draws only a part of the screen. The result must be that of drawing all of it.
set -eu
src=${OPSDECK_SRCDIR:-$(cd "$(dirname "$0")/../.." && pwd)}
bin=$(pwd)/tests/screens
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_DATADIR="$src"
"$bin/fill_store" "$tmp/store"

same() # SIZE 'LINE;LINE'
{
	echo "$2;save-screen $tmp/moved.svg;resize $1;save-screen $tmp/whole.svg" | tr ';' '\n' >"$tmp/script"
	"$bin/screen" --script "$tmp/script" --size "$1" --now 2026-11-22T12:02:00Z --read-only --theme dark "$tmp/store"
	cmp -s "$tmp/moved.svg" "$tmp/whole.svg" || { echo "FAIL: at $1, the screen is wrong after $2" && exit 1; }
}

for size in 30x8 80x12 120x40 200x60; do
	same $size "key down;key down;key up"
	same $size "key down down down down down down down down down down down"
	same $size "key tab down"
	same $size "zoom;key down;key down"
	same $size "open;key down"
	same $size "key v;key down;key down"
	same $size "key :;key esc down"
done
