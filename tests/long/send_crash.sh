#!/usr/bin/env bash
# Kill the server (-9) at each step between a host's failure and the delivery of its alarm to two channels: at each write
# to disk, before each program starts, and after each program has ended. Then the next server must deliver the alarm,
# and whatever arrives twice must have the same id.
#   tests/long/send_crash.sh BUILD
set -euo pipefail
src=$(realpath "$(dirname "$0")/../..")
cd "$1"
strace -qq -o /dev/null -e inject=fsync:signal=KILL:when=9999 true 2>/dev/null ||
	{ echo "skipped: strace is missing, or may not trace here"; exit 77; }
export OPSDECK_SRCDIR=$src ASAN_OPTIONS=detect_leaks=0
# shellcheck source=tests/tools/program.sh
. "$src/tests/tools/program.sh"
export OPSDECK_STATE=$tmp/state

mkdir -p "$tmp"/{ops,state,data/checks,a,b}
cp -r "$src/checks/reachable" "$tmp/data/checks"
cd "$tmp/ops"
git init -q -b main
printf 'estate: crash\nhosts:\n' >fleet.yml
for h in a b; do echo "  $h: {transport: replay, replay: $tmp/$h}"; done >>fleet.yml
echo "{confirm_after: 1s, group_wait: 1s, group_every: 1s, briefing: never}" >notify.yml
git add -A
git commit -qm crash
echo channels: >"$tmp/state/serve.yml"
for c in one two; do echo "  $c: {type: program, run: [/bin/sh, -c, 'cat >>$tmp/$c']}"; done >>"$tmp/state/serve.yml"
"$opsdeck" sweep >/dev/null
"$opsdeck" server stop
cp -a "$tmp/state" "$tmp/template"
echo "no route" >"$tmp/a/unreachable"

# Run a server until it dies, or has nothing left to do. Returns its exit status.
serve() # [PREFIX...]
{
	rm -f "$tmp/ready"
	mkfifo "$tmp/ready"
	timeout 120 "$@" "$opsdeck" server run --on-demand --linger 1s --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	! read -r _ <"$tmp/ready" || OPSDECK_LINGER=1s "$opsdeck" sweep >/dev/null 2>&1 || true
	local rc=0
	wait $! || rc=$?
	# The sweep may have started a server of its own.
	flock -w 120 "$tmp/state/store.lock" true || rc=124
	return $rc
} 2>/dev/null

kills=0 repeats=0
for calls in fdatasync clone,clone3 pidfd_open wait4; do
	for ((n = 1; ; n++)); do
		step="$calls $n" rc=0
		rm -rf "$tmp"/{state,one,two}
		cp -a "$tmp/template" "$tmp/state"
		serve strace -qq -o /dev/null -e trace=$calls -e inject=$calls:signal=KILL:when=$n || rc=$?
		[ $rc = 0 ] || is $rc 137
		serve || fail "the next server failed"
		for c in one two; do
			has "$(cat "$tmp/$c")" '"kind":"alarm"'
			[ "$(wc -l <"$tmp/$c")" = 1 ] || repeats=$((repeats + 1))
		done
		is "$(sort -u "$tmp/one" "$tmp/two" | wc -l)" 1
		[ $rc != 0 ] || break
		kills=$((kills + 1))
	done
done
[ $repeats != 0 ] || fail "no kill fell between a delivery and its note"
echo "killed at $kills steps; nothing was lost, and $repeats messages came twice with the same id"
