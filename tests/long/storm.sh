#!/bin/sh
# Ten thousand random keys, pastes and resizes in `opsdeck demo` while its hosts come and go: see
# tests/screens/storm.c.
#   tests/long/storm.sh BUILD_DIR [SEED]
set -eu

# Round N takes some hosts down. In the third of six rounds others leave the fleet; in the sixth all are back.
weather() {
	demo=$(echo "$TMPDIR"/opsdeck-demo.*) n=$1
	mira() { "$OPSDECK" --state "$demo/state" --socket "$demo/mira.sock" "$@"; }
	for host in "$demo"/hosts/*; do
		n=$((n + 1))
		rm -f "$host/unreachable"
		[ $((n % 5 == 0 && $1 % 6 != 0)) = 0 ] || echo 'no route' >"$host/unreachable"
	done
	if [ $(($1 % 3)) = 0 ]; then
		first=$(git -C "$demo/ops" rev-list --max-parents=0 HEAD)
		git -C "$demo/ops" show "$first:fleet.yml" | awk -v leave=$(($1 % 6)) '
			/^  [a-z]/ { gone = leave && /^  (media|nas|pbx|web.|k.):/ } !gone' >"$demo/ops/fleet.yml"
		HOME=$demo git -C "$demo/ops" commit --allow-empty -qm "fleet: round $1" fleet.yml
		mira proposal approve commits --review-hash "$(mira proposal review commits | sed -n 's/^review-hash *//p')"
	fi
	mira sweep
}
if [ "${1:-}" = --weather ]; then
	weather "$2" >>weather.log 2>&1
	exit
fi

self=$(cd "$(dirname "$0")" && pwd)/storm.sh
build=$(cd "${1:?usage: $0 BUILD_DIR [SEED]}" && pwd)
OPSDECK_SRCDIR=${self%/tests/*}
export OPSDECK_SRCDIR LSAN_OPTIONS="suppressions=$OPSDECK_SRCDIR/tests/unit/leaks.supp"
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
# Keys may start a shell or an editor, and save files in the working directory.
export LC_ALL=C.UTF-8 HOME="$tmp" GIT_CONFIG_NOSYSTEM=1 OPSDECK="$build/opsdeck" \
	SHELL=/bin/true VISUAL=/bin/true EDITOR=/bin/true
unset XDG_CONFIG_HOME OPSDECK_REPO TMUX STY
cd "$tmp"
"$build/tests/screens/storm" "$OPSDECK" "$self" "${2:-1}" || {
	tail weather.log
	exit 1
}
