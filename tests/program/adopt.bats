#!/usr/bin/env bats
# Adopting shows what is the same on several hosts once, and can take one file and leave the one beside it.

load ../tools/case.sh

setup()
{
	start_case

	box=$tmp/box
	mkdir "$box" "$tmp/data/checks"
	cp -R "$src/checks/files" "$tmp/data/checks"
	echo hello >"$box/motd"
	echo soon >"$box/gone"
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	{
		printf 'estate: test\nhosts:\n'
		for host in a b c; do echo "  $host: {transport: local, scratch_dir: $box}"; done
	} >fleet.yml
	echo "rules: []" >policy.yml
	git commit -qam "fleet: three alike"
}

@test "identical references are shown once, and one file can be adopted alone" {
	step="identical references"
	has "$("$opsdeck" drift adopt 2>&1 </dev/null)" "nothing is adopted yet"
	adopt >/dev/null
	has "$view" "the same on b, c"
	has "$view" "9 reference files"
	lacks "$view" refs/b/
	[ "$(git show "HEAD:refs/c/files$box/motd")" = hello ] || fail "c has no reference"

	step="one file"
	mkdir "$box/new"
	echo wanted >"$box/new/mine"
	echo evil >"$box/new/intruder"
	echo defaced >"$box/motd"
	rm "$box/gone"
	adopt --path "$box/new/mine" >/dev/null
	lacks "$view" intruder
	lacks "$view" defaced
	adopt --path "$box/gone" >/dev/null
	"$opsdeck" sweep >/dev/null
	view=$("$opsdeck" diff b files)
	has "$view" "+ | evil"
	has "$view" "+ | defaced"
	lacks "$view" wanted
	lacks "$view" soon
	refused 4 "no /nowhere" "$opsdeck" drift adopt --path /nowhere

	step="different changes"
	adopt a --path "$box/motd" >/dev/null
	echo again >"$box/motd"
	adopt --path "$box/motd" >/dev/null
	has "$view" -hello
	has "$view" -defaced
	has "$view" "the same on c"

	step="only what has no reference"
	view=$(request review-adopt '{"missing":true,"hosts":["a"]}')
	has "$view" '"files":0'
}

@test "nothing is adopted from a change that may still fail" {
	mkdir "$box/new"
	echo wanted >"$box/new/mine"
	adopt >/dev/null
	mkfifo "$tmp/hold"
	id=$(propose_file a "$box/motd" "broken\n" "verify: [{command: [/usr/bin/grep, -q, yes, $tmp/hold], host: a}]")
	echo other >"$box/new/mine"
	earlier=$("$opsdeck" drift adopt --path "$box/new/mine" </dev/null | field review-hash)
	approve "$id" a >"$tmp/answer" 2>&1 &
	pid=$!
	exec 5>"$tmp/hold"
	is "$(cat "$box/motd")" broken
	refused 6 "a change is being applied" adopt a
	refused 6 "a change is being applied" propose "{adopt: files, host: a, reason: r}"

	step="nothing else is committed while a change is applied"
	refused 6 "a change is being applied" "$opsdeck" drift adopt --review-hash "$earlier" -m r
	exec 5>&-
	if wait $pid; then fail "it was verified"; fi
	is "$(git show "HEAD:refs/a/files$box/motd")" "$(cat "$box/motd")"

	step="nor is anything adopted that was read while a change began"
	id=$(propose_file a "$box/motd" "next\n")
	review "$id"
	has "$(request review-adopt '{}' \
		approve '{"id":"'"$id"'","plan":"'"$plan"'","review_hash":"'"$shown"'","typed":"a","reason":"r"}')" \
		"a change began while the hosts were read"
}

@test "bytes that look the same have another hash" {
	adopt >/dev/null
	printf 'x\ty\n' >"$box/motd"
	earlier=$("$opsdeck" drift adopt a </dev/null | field review-hash)
	printf 'x→      y\n' >"$box/motd"
	[ "$("$opsdeck" drift adopt a </dev/null | field review-hash)" != "$earlier" ] || fail "it is the same"

	step="content cannot pass for a heading"
	printf '\n-- README.md  changed\n' >"$box/motd"
	adopt a >/dev/null
	printf '\nevil\n' >"$box/motd"
	is "$("$opsdeck" drift adopt a </dev/null | grep '^=== ')" "=== refs/a/files$box/motd  changed"
}

@test "nothing is adopted that a held change has left" {
	adopt >/dev/null
	mkfifo "$tmp/hold"
	id=$(propose_file a "$box/motd" "broken\n" "verify: [{command: [/usr/bin/grep, -q, yes, $tmp/hold], host: a}]")
	approve "$id" a >/dev/null 2>&1 &
	pid=$!
	exec 5>"$tmp/hold"
	kill -9 "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	wait $pid || true
	exec 5>&-
	is_held() { "$opsdeck" sweep >/dev/null && [ "$(proposal_state "$id")" = held ]; }
	wait_for is_held
	said=$("$opsdeck" drift adopt a </dev/null)
	has "$said" "$id is waiting (check the host)"
	lacks "$said" broken
}

@test "a slow review does not displace one that was asked for later" {
	mkdir -p checks/slow
	cat >checks/slow/check.yml <<-END
		title: Slow
		about: The lines of a file.
		applies: everywhere
		every: 1h
		commands: {all: {argv: [/bin/cat, $tmp/hold], read: lines}}
		facts: '{lines: .all.value}'
		ok: '"as in the reference"'
		baseline: {type: lines, from: .lines}
	END
	echo line >"$tmp/hold"
	git add -A && git commit -qm "a slow check"
	"$opsdeck" sweep >/dev/null
	rm "$tmp/hold"
	mkfifo "$tmp/hold"
	request review-adopt '{"host":"b","check":"slow"}' >"$tmp/first" 3>&- &
	first=$!
	exec 7>"$tmp/hold" # returns when the first review reads
	hash=$(request review-adopt '{"host":"a","check":"files"}' | grep -o '"review_hash":"[^"]*"')
	echo line >&7
	exec 7>&-
	wait $first
	has "$(cat "$tmp/first")" refs/b/slow
	has "$(request adopt "{$hash,\"reason\":\"it is right\"}")" '"ok":true'
	is "$(ls refs)" a
}
