#!/bin/sh
# Run the cockpit with each script over the same invented store and a fake server, and compare every
# saved screen with its file in golden/. With --update, replace those files.
set -eu
src=${OPSDECK_SRCDIR:-$(cd "$(dirname "$0")/../.." && pwd)}
dir=$src/tests/screens
bin=$(pwd)/tests/screens
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
export LC_ALL=C.UTF-8 TZ=UTC
now=2026-11-22T12:02:00Z
fails=0
mkdir -p "$dir/golden"
run() { # script, size
	out=$tmp/$1.$2
	mkdir -p "$out"
	"$bin/fill_store" "$out/store"
	if [ "$1" = changes ]; then
		echo quit >"$out/script"
		"$bin/screen" --script "$out/script" --now 2026-11-21T23:10:00Z --visit "$out/visit" "$out/store"
	fi
	"$bin/play_server" "$out/store" "$out/sock" "$1"
	if ! (cd "$out" && "$bin/screen" --script "$dir/$1.script" --size "$2" --now $now \
		--socket "$out/sock" --visit "$out/visit" --theme dark "$out/store"); then
		echo "FAIL $1 at $2"
		exit 1
	fi
	for f in "$out"/*.screen; do
		name=$(basename "$f" .screen)
		golden=$dir/golden/$name.$2
		if [ "$update" = yes ]; then
			cp "$f" "$golden"
		elif ! diff -u "$golden" "$f"; then
			echo "FAIL $name at $2 (if this is intended: make update-goldens)"
			fails=1
		fi
	done
}
update=no
if [ "${1-}" = --update ]; then
	update=yes
	rm -f "$dir"/golden/*
fi
for size in 80x24 120x40 200x60; do
	run browse $size
	run approve $size
	run diffs $size
	run gallery $size
	run changes $size
	run alike $size
	run auto $size
done
run small 80x24
run keys 80x24
run sort 80x24
run marked 80x24
run search 80x24
run views 80x24
run actions 120x40
run tampered 80x24
run late 80x24

# Nor does the command line show a text that does not match its hash.
"$bin/fill_store" "$tmp/store"
"$bin/play_server" "$tmp/store" "$tmp/sock" tampered
if said=$("$bin/../../opsdeck" --state "$tmp/store" --socket "$tmp/sock" proposal review P-3 2>&1) ||
	! printf '%s' "$said" | grep -q 'does not match its hash'; then
	echo "FAIL tampered, with opsdeck proposal review: $said"
	fails=1
fi
exit $fails
