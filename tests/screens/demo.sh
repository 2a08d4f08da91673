#!/bin/sh
# Play the three minutes of `opsdeck demo`, for a user whose own settings would get in the way.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
opsdeck=$(pwd)/opsdeck
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail() {
	echo "FAIL: $*"
	exit 1
}

awk '$1 == "key" || $1 == "repeat" {
	key = $1 == "key" ? $2 : $3
	keys += $1 == "key" ? 1 : $2
	if (before !~ /^wait-for/ || !index(before " ", " " (key == "enter" ? "⏎" : key) " ")) bad = 1
}
$1 !~ /^(#|key|repeat|type|wait-for)$/ { bad = 1 }
{ before = $0 }
END { exit bad || keys > 15 }' "$here/demo-drift.script" ||
	fail "demo-drift.script has more than 15 keys, or one that the screen does not name"

cd "$tmp"
echo "wait-for last 32h ago" | cat - "$here/demo-drift.script" "$here/demo-morning.script" >script
mkdir home tmp
printf '[commit]\ngpgsign = true\n[gpg]\nprogram = false\n' >home/.gitconfig
before=$(find . | sort)
# If possible without a network, and as an ordinary user.
set -- unshare --net --map-user=1000 --map-group=1000
"$@" "$opsdeck" --version >/dev/null 2>&1 || set -- env
umask 077
HOME=$tmp/home XDG_STATE_HOME=$tmp/home OPSDECK_REPO=$tmp/home OPSDECK_STATE=$tmp/home \
	TMPDIR=$tmp/tmp TAR_OPTIONS=--bad LC_ALL=C.UTF-8 "$@" "$opsdeck" demo --script script --size 80x24
[ "$(find . | sort)" = "$before" ] || fail "the demo left files: $(find .)"

echo "wait-for nas:/tank/photos  last 32h ago" >script
HOME=$tmp/home TMPDIR=$tmp/tmp "$opsdeck" demo --script script --size 120x40
