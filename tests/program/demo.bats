#!/usr/bin/env bats
# Whatever is approved in `opsdeck demo` stays in its directory, which is removed even if the cockpit
# is killed.

load ../tools/case.sh

# Propose, review and approve, as far as the server goes along.
try() {
	echo "{title: Try, reason: Try., $1}" | mira proposal new - >out 2>&1 || return 0
	id=$(grep -o 'P-[0-9]*' out | sed -n 1p)
	mira proposal review "$id" >out 2>&1 || return 0
	shown=$(sed -n 's/^review-hash *\([0-9a-f]\{64\}\)$/\1/p' out | tail -n 1)
	mira proposal approve "$id" --review-hash "$shown" --confirm dns2 -m Try. >out 2>&1 || :
}

# Set $pid to the cockpit, and $demo to its directory.
start_demo()
{
	printf 'save-screen ready\nwait-for what never comes\n' >script
	TMPDIR=$tmp "$opsdeck" demo --script script --size 80x24 &
	pid=$!
	wait_for test -e ready
	kill -STOP "$pid" # or its wait would time out on a slow machine
	demo=$(echo "$tmp"/opsdeck-demo.*)
}

mira() { "$opsdeck" --state "$demo/state" --socket "$demo/mira.sock" "$@"; }

setup()
{
	start_case
	unset OPSDECK_DATADIR
	patience=180
	cd "$tmp"
}

@test "the demo needs a terminal" {
	if "$opsdeck" demo </dev/null >out 2>&1; then fail "it ran without a terminal"; fi
	grep -q 'needs a terminal' out || fail "$(cat out)"
}

@test "the demo starts from the past that the build has recorded" {
	start_demo
	is "$(git -C "$demo/ops" rev-parse HEAD)" "$(tar -xOf "${opsdeck%/*}/demo/past.tar.gz" ops/.git/refs/heads/main)"
	is "$(mira proposal list --json | grep -c '"P-4[01]"')" 2
	kill -KILL "$pid"
	wait_for test ! -e "$demo"
}

@test "nothing leaves the demo's directory, which is removed after a kill" {
	start_demo
	file='{file: /etc/pihole/custom.list, host: dns2, content: changed}'
	try "steps: [$file], verify: [{command: [/usr/bin/touch, $tmp/escaped], host: dns2}]"
	[ ! -e escaped ] || fail "a command ran outside of the demo"
	grep -q 'the demo runs no commands' out || fail "the command was not refused: $(cat out)"

	try "steps: [$file]"
	grep -qx changed "$demo/hosts/dns2/root/etc/pihole/custom.list" || fail "the file is unchanged: $(cat out)"

	try "steps: [{reference: fleet.yml, content: '{estate: real, hosts: {here: {transport: local}}}'}]"
	grep -q 'the demo stays a demo' out || fail "the demo took a real host: $(cat out)"

	kill -KILL "$pid"
	wait_for test ! -e "$demo"
}

@test "the week's updates are approved together, and each gets its commit" {
	start_demo
	page=$(mira get apps paperless)
	for part in https://docs.example.org/ postgres:15 "in dump /mnt/dumps" caddy:2.10; do has "$page" "$part"; done

	review=$(mira proposal review updates </dev/null)
	for part in "12 changes" openssl curl gitea 1.26; do has "$review" "$part"; done
	mira proposal approve updates --review-hash "$(echo "$review" | sed -n 's/^review-hash *//p')" \
		--confirm "12 changes" -m "The week's updates." </dev/null
	is "$(git -C "$demo/ops" log --oneline --grep "The week's updates." | wc -l)" 12

	mira sweep git docs || :
	has "$(mira get apps gitea)" gitea:1.26
	updates=$(mira get updates)
	has "$updates" postgres
	lacks "$updates" waiting

	kill -KILL "$pid"
	wait_for test ! -e "$demo"
}
