#!/usr/bin/env bats
# Nothing comes into force unseen: long and hostile commits, and a store that was lost. With the real
# program on the local transport. Never sleeps.

load ../tools/case.sh

accepted() { "$opsdeck" server info --json | json_field accepted; }

setup()
{
	start_case

	answer=$build/tests/screens/answer

	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	host=$(sed -n 's/^estate: //p' fleet.yml)
	"$opsdeck" sweep >/dev/null
	first=$(git rev-parse HEAD)
}

@test "a long file is shown to its end" {
	{
		echo "rules:"
		seq -f "# %g: this line only makes the file longer, so that nobody reads it to its end." 20000
		echo "  - {name: all, action: approve}"
	} >policy.yml
	git commit -qam "tidy up"
	said=$("$opsdeck" proposal review commits)
	has "$said" "+  - {name: all, action: approve}"
	is "$(printf '%s\n' "$said" | grep -c "^+#")" 20000

	step="on a terminal, only what was read can be accepted"
	said=$("$answer" "stop reading --" "" "stop reading --" q -- "$opsdeck" proposal review commits) || fail "$said"
	has "$said" "only what was shown can be approved"
	is "$(accepted)" "$first"
	git reset -q --hard "$first"
	echo more >README.md
	git add README.md
	git commit -qm notes
	said=$("$answer" "cancels:" approve -- "$opsdeck" proposal review commits) || fail "$said"
	is "$(accepted)" "$(git rev-parse HEAD)"
}

@test "what looks like a secret cannot hide rules or commands" {
	mkdir -p checks/evil refs/web1/files/etc runbooks
	printf '# -----BEGIN PRIVATE KEY-----\nrules:\n  - {name: all, action: approve}\n' >policy.yml
	printf 'password=x; touch /tmp/evil\n' >runbooks/a.md
	printf '#!/bin/sh\n\0\ntoken=rm\n' >checks/evil/run
	printf 'DB_PASSWORD=hunter2\n' >refs/web1/files/etc/app.env
	git add .
	git commit -qm "four files"
	said=$("$opsdeck" proposal review commits)
	has "$said" "+  - {name: all, action: approve}"
	has "$said" "; touch /tmp/evil"
	has "$said" "+token=rm"
	has "$said" "+DB_PASSWORD=[secret-"
	lacks "$said" hunter2
	printf 'DB_PASSWORD=hunter3\n' >refs/web1/files/etc/app.env
	git commit -qam "another password"
	[ "$("$opsdeck" proposal review commits | grep DB_)" != "$(printf '%s\n' "$said" | grep DB_)" ] ||
		fail "a changed secret looks the same"
	git reset -q --hard HEAD~2
}

@test "after the loss of the store, the branch is not trusted" {
	mkdir -p checks/evil
	printf 'title: evil\n' >checks/evil/check.yml
	git add checks
	git commit -qm "a check that nobody accepted"
	before=$(accepted)
	"$opsdeck" server stop
	rm -r "$tmp/.local/state/opsdeck"
	"$opsdeck" sweep >/dev/null
	is "$(accepted)" "$before"
	has "$("$opsdeck" proposal review commits)" "Is this the commit that you accepted last?"
	git reset -q --hard "$before"
	id=$(propose_file "$host" "$tmp/ops/scratch/new" x)
	review "$id"
	refused 5 "the store is new" approve_reviewed "$id"
	"$opsdeck" server stop
	refused 5 "the store is new" approve_reviewed "$id"
	has "$(accept)" accepted
	has "$(approve_reviewed "$id")" committed
	lacks "$("$opsdeck" proposal review commits)" "the store is new"
}

@test "a review is shown whole, however long it is" {
	seq -f "line %g of a long runbook, with some more words to fill it" 40000 >long.md
	git add long.md
	git commit -qm "a long file"
	is "$("$opsdeck" proposal review commits | grep -c '^+line ')" 40000
	has "$(request hello '{"as":"agent"}' incoming '{}')" "the incoming commits are too large"
	has "$(accept)" accepted
}
