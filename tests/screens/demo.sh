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

# few_keys LIMIT SCRIPT: no task has more keys, and the screen names each, except for the Enter after a name.
few_keys() {
	awk -v limit="$1" '
	/^# task/ { keys = over = 0 }
	/^# done/ { over = 1 }
	over { next }
	$1 == "key" {
		if (++keys > limit) bad = 1
		if ($2 == "enter" && before ~ /^type/) next
		if (before !~ /^wait-for/ || !index(before " ", " " ($2 == "enter" ? "⏎" : $2) " ")) bad = 1
	}
	$1 !~ /^(#|key|type|wait-for|)$/ { bad = 1 }
	{ before = $0 }
	END { exit bad }' "$here/$2" || fail "$2 has more than $1 keys for a task, or one that the screen does not name"
}
few_keys 15 demo-drift.script
few_keys 6 demo-tasks.script
few_keys 4 demo-host.script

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

printf 'resize 120x40\nwait-for nas:/tank/photos  last 32h ago\nresize 80x24\n' |
	cat - "$here/demo-host.script" "$here/demo-tasks.script" >script
HOME=$tmp/home TMPDIR=$tmp/tmp LC_ALL=C.UTF-8 "$opsdeck" demo --script script --size 80x24
