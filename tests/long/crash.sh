#!/usr/bin/env bash
# Kill the server (-9) at each of its writes to disk in turn, while it applies an approved change to three hosts in two
# waves, has the commit signed, and pushes it. Each file must always have the old or the new content, nothing may
# happen twice, the record must say where each host stands, and the next start must finish the change.
#   tests/long/crash.sh BUILD
# strace kills at the Nth fdatasync or fsync: only these change what the next start knows.
set -uo pipefail
opsdeck=$(realpath "$1")/opsdeck
command -v strace >/dev/null 2>&1 || { echo "skipped: strace is not installed"; exit 77; }
strace -qq -o /dev/null -e inject=fsync:signal=KILL:when=9999 true 2>/dev/null ||
	{ echo "skipped: strace may not trace here"; exit 77; }
work=$(mktemp -d)
export HOME=$work/home GIT_CONFIG_NOSYSTEM=1
# The leak checker does not work under strace.
export ASAN_OPTIONS=detect_leaks=0
export OPSDECK_DATADIR=$work/data
mkdir -p "$HOME" "$work/data/checks"
cp -r "$(dirname "$0")/../../checks/reachable" "$work/data/checks"
cp -r "$(dirname "$0")/../../steps" "$work/data"
git config --global user.name Max
git config --global user.email max@example.net
trap 'rm -rf "$work"' EXIT

fail() {
	echo "FAIL: at write $n: $*"
	exit 1
}
od() { "$opsdeck" --repo "$1/ops" --state "$1/state" "${@:2}"; }
field() { /usr/bin/python3 -c 'import json,sys; print(json.load(sys.stdin).get(sys.argv[1]) or "")' "$1"; }
state_of() { { od "$1" proposal show "${2:-P-1}" --json 2>/dev/null || true; } | sed -n 's/^  "state": "\(.*\)",$/\1/p'; }

# ---- a template: an estate with one proposal, and no server ----
t=$work/tmpl
mkdir -p "$t/ops"
git -C "$t/ops" init -q -b main
printf 'estate: crash\nhosts:\n' >"$t/ops/fleet.yml"
cat >"$t/proposal.yml" <<'Y'
title: a new f
reason: the old one is old
verify: [{check: reachable, hosts: [a, b, c], stays: 0s}]
steps:
Y
for h in a b c; do
	mkdir "$t/$h" "$t/ran-$h"
	echo old >"$t/$h/f"
	echo "  $h: {transport: local, scratch_dir: $work/run/$h}" >>"$t/ops/fleet.yml"
	echo "  - {file: $work/run/$h/f, host: $h, content: new, mode: '0644'}" >>"$t/proposal.yml"
	# Leaves one file each time it runs.
	echo "  - {command: [/usr/bin/mktemp, -p, $work/run/ran-$h], host: $h}" >>"$t/proposal.yml"
done
git -C "$t/ops" add -A && git -C "$t/ops" commit -qm "an estate"
git clone -q --bare "$t/ops" "$t/forge.git"
git -C "$t/ops" remote add origin "$work/run/forge.git"
ssh-keygen -q -t ed25519 -N '' -f "$HOME/key"
echo "max@example.net $(cat "$HOME/key.pub")" >"$HOME/allowed"
git config --global commit.gpgsign true
git config --global gpg.format ssh
git config --global user.signingkey "$HOME/key.pub"
git config --global gpg.ssh.allowedSignersFile "$HOME/allowed"

fresh() {
	rm -rf "$work/run"
	cp -a "$t" "$work/run"
}

n=0
fresh
od "$work/run" proposal new "$work/run/proposal.yml" >/dev/null || fail "cannot propose"
review=$(od "$work/run" proposal review P-1 --json) || fail "cannot review"
stop() {
	od "$work/run" server stop >/dev/null 2>&1
	flock "$work/run/state/store.lock" true
}
stop
shown=$(field review_hash <<<"$review")
rm -rf "$t"
cp -a "$work/run" "$t"

# One signed commit, which reaches the remote and says which hosts are changed.
check_record() {
	local run=$1 h want end=$((SECONDS + 120))
	until [ -n "$(git -C "$run/forge.git" log --grep '^Proposal: P-1$')" ]; do
		od "$run" proposal retry P-1 >"$work/commit.log" 2>&1 # fails if it is committed already
		# A ref's lock does not say whose it is, so the operator is asked to remove it.
		sed -n "s/.*lock file '\([^']*\)'.*remove it.*/\1/p" "$work/commit.log" | xargs -r rm
		((SECONDS < end)) || fail "the remote has no record: $(cat "$work/commit.log")"
	done
	[ "$(git -C "$run/ops" rev-list --count HEAD)" = 2 ] || fail "more than one commit"
	git -C "$run/ops" verify-commit HEAD 2>/dev/null || fail "the commit is not signed"
	for h in a b c; do
		want=old
		! grep -Eq "^ +$h: \"?changed and verified" "$run"/ops/changes/*/P-1.yml || want=new
		[ "$(cat "$run/$h/f")" = $want ] || fail "by the record, the file of $h is $want"
	done
}

check_end() {
	local run=$1 state files h end=$((SECONDS + 120))
	od "$run" proposal review commits >/dev/null || fail "no server after the restart"
	# The new server continues the wave.
	while state=$(state_of "$run") && [[ $state =~ ^(applying|applied|failed|wave-done|verified)$ ]] && ((SECONDS < end)); do sleep 0.05; done
	files=$(paste -d ' ' "$run"/[abc]/f)
	case "$state $files" in
	"proposed old old old" | "outdated old old old") ;;
	"rolled-back old old old") check_record "$run" ;;
	"partial new old old")
		[ "$(state_of "$run" P-2),$(state_of "$run" P-3)" = proposed, ] || fail "the rest is not proposed once"
		check_record "$run"
		;;
	"committed new new new" | "uncommitted new new new")
		check_record "$run"
		[ "$(state_of "$run")" = committed ] || fail "in git, but $(state_of "$run")"
		;;
	*) fail "ended as $state, with the files $files" ;;
	esac
	for h in a b c; do
		[ "$(ls -A "$run/$h")" = f ] || fail "leftovers: $(ls -A "$run/$h")"
		[ "$(find "$run/ran-$h" -type f | wc -l)" -le 1 ] || fail "a command ran twice on $h"
	done
	git -C "$run/ops" fsck --strict >/dev/null 2>&1 || fail "git fsck"
	[ -z "$(git -C "$run/ops" status --porcelain)" ] || fail "work tree: $(git -C "$run/ops" status --porcelain)"
	od "$run" server audit verify >/dev/null || fail "the audit chain does not hold"
	echo "$state" >>"$work/ends"
}

# Returns when the server listens, or has died.
serve() {
	local ready=$work/ready
	rm -f "$ready"
	mkfifo "$ready"
	strace -qq -o /dev/null -e trace="$call" -e inject="$call":signal=KILL:when="$n" \
		"$opsdeck" --repo "$work/run/ops" --state "$work/run/state" server run --on-demand --linger 1h \
		--ready-fd 3 3>"$ready" >"$work/serve.log" 2>&1 &
	server=$!
	read -r _ <"$ready"
}

# strace counts each system call by itself.
writes=0
for call in fdatasync fsync; do
	n=0
	while [ $((n += 1)) -lt 200 ]; do
		fresh
		serve
		timeout 60 "$opsdeck" --repo "$work/run/ops" --state "$work/run/state" proposal approve P-1 \
			--review-hash "$shown" --confirm "3 hosts" -m "it is old" >"$work/approve.log" 2>&1
		# If it still lives, it must push before it stops.
		end=$((SECONDS + 120))
		while kill -0 "$server" 2>/dev/null && [ "$(git -C "$work/run/forge.git" rev-list --count main)" = 1 ]; do
			((SECONDS < end)) || fail "neither killed nor done: $(cat "$work/approve.log")"
			sleep 0.05
		done
		stop
		wait "$server" 2>/dev/null
		survived=$?
		check_end "$work/run"
		stop
		[ $survived != 0 ] || break
	done
	[ "$survived" = 0 ] || fail "the server never came to its end"
	writes=$((writes + n - 1))
done
sort "$work/ends" | uniq -c
# Where a kill lands varies, and only a few of them can end in a rollback.
for state in partial uncommitted committed; do
	grep -qx $state "$work/ends" || fail "no crash left the change $state"
done
echo "killed at each of $writes writes"
