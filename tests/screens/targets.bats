#!/usr/bin/env bats
# The cockpit with a real server: an action reaches only what was named, an answer only the page that asked, and a patch no secret.

load ../tools/case.sh

# cockpit 'LINE;LINE' OPTION...: run a script, and set $screen to its last screen.
cockpit()
{
	echo "$1;save-screen $tmp/screen" | tr ';' '\n' >"$tmp/script"
	shift
	"$driver" --script "$tmp/script" --size 130x60 --socket "$store/sock" "$@" "$store" || fail "the script"
	screen=$(cat "$tmp/screen")
}

operate() { cockpit "wait-for operator;$1"; }

setup()
{
	start_case
	export LC_ALL=C.UTF-8 OPSDECK_STATE="$tmp/state"
	driver=$build/tests/screens/screen store=$tmp/state

	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks memory "$tmp/box"
	cp -r "$src/checks/reachable" "$src/checks/files" checks
	{
		printf 'estate: targets\nsweep: {every: 1h, deadline: 200s}\nhosts:\n'
		for h in a b; do echo "  $h: {transport: local, scratch_dir: $tmp/box}"; done
	} >fleet.yml
	git add -A && git commit -qm "an estate"
	echo text >"$tmp/box/conf"
	"$opsdeck" sweep >/dev/null
}

@test ":adopt HOST takes that host alone" {
	operate "type :adopt b;key enter;wait-for end of change"
	has "$screen" refs/b/
	lacks "$screen" refs/a/
}

@test "enter leads from a change to the proposal that goes on from it" {
	local id
	id=$(propose "{title: two hosts, reason: r, steps: [{file: $tmp/box/a, host: a, content: x}, {file: $tmp/box/b, host: b, content: x}],
		verify: [{command: [/usr/bin/true], host: a}, {command: [/usr/bin/false], host: b}]}")
	approve "$id" '2 hosts' || true
	operate "type :proposals;key enter;wait-for Rest of P-1;key down enter;wait-for to review P-2;key enter;wait-for end of change"
	has "$screen" 'Rest of P-1'
}

@test "a proposal whose review fails does not wait for approval" {
	mkdir "$tmp/box/directory"
	propose "{title: t, reason: r, steps: [{file: $tmp/box/directory, host: a, content: x}]}"
	operate "type :proposals;key enter;wait-for P-1;key enter;wait-for cannot be approved;wait-for waiting (blocked)"
	has "$screen" 'a try again'
	lacks "$screen" 'for approval'
}

@test "an answer closes the page that asked, and a patch hides secrets" {
	# All keys of a line are pressed before an answer is read.
	step="an answer closes the page that asked, not the one on top"
	echo swordfish >vault-pass
	echo 'password: "correct horse battery"' >memory/db.md
	echo 'token=hunter2hunter2' >checks/files/notes.md
	git add -A && git commit -qm "three secrets"
	operate "incoming;wait-for end of change;approve;key ctrl-y ?;wait-for now in force"
	lacks "$screen" "end of change"

	step="a patch has no secrets"
	cockpit "type :log;key enter;type /three secrets;key enter;open;wait-for vault-pass" --read-only
	for secret in swordfish battery hunter2; do lacks "$screen" $secret; done
}

@test "a long change is read on while another page is on top" {
	seq 20000 >numbers
	git add -A && git commit -qm "several pages"
	operate "type i?;sweep;wait-for checked 2 hosts;back;wait-for numbers  new"

	step="commits wait in the list, and must be read to the end"
	has "$("$opsdeck" proposal list)" "new commits"
	operate "wait-for new commits;pane-6;top;open;wait-for numbers  new;approve;confirm;wait-for not approved: read all"
}

@test "an older store is not taken for an empty fleet" {
	mkdir "$tmp/old"
	python3 -c 'import sqlite3, sys
new, old = (sqlite3.connect(d + "/store.db") for d in sys.argv[1:])
new.backup(old)
old.execute("PRAGMA user_version = 19")' "$tmp/state" "$tmp/old"
	store=$tmp/old
	cockpit redraw --read-only
	lacks "$screen" "lists no hosts"
	lacks "$screen" "everything matches"
	has "$screen" "an older opsdeck wrote this store"
}
