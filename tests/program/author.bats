#!/usr/bin/env bats
# A check of one's own, as docs/guide/checks.md tells it: made, tried on its samples and on a real host,
# linted, committed, accepted, swept. With the real program over the local transport.

load ../tools/case.sh

setup()
{
	start_case

	# Of the checks that ship only one, and one that looks at what is not here.
	mkdir -p "$tmp/data/checks" "$tmp/data/runbooks"
	cp -r "$src/checks/files" "$src/checks/schema.json" "$tmp/data/checks/"
	cp "$src/runbooks/files.md" "$tmp/data/runbooks/"
	mkdir "$tmp/data/checks/absent"
	cat >"$tmp/data/checks/absent/check.yml" <<-END
		title: Absent
		about: a system that this machine does not run
		applies: {tags: [linux]}
		commands: {x: {argv: [$tmp/absent], read: lines}}
		facts: .
		rules: [{when: 'false', state: warn, say: '""'}]
		detect: {paths: [$tmp/absent, $tmp/not-here]}
	END
	echo '# Absent' >"$tmp/data/runbooks/absent.md"

	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	host=$(sed -n 's/^estate: //p' fleet.yml)
	has "$(cat fleet.yml)" "without: [absent] "

	# libjq would take these for its own functions.
	echo 'def map(f): []; def select(f): empty;' >"$HOME/.jq"
}

@test "a new check passes its tests and the lint" {
	# What it makes passes, from where one stands, and an editor finds the keys.
	has "$("$opsdeck" check new my-thing)" "The new check already passes"
	cmp checks/schema.json "$src/checks/schema.json"
	has "$("$opsdeck" check test)" "my-thing: 5 of 5 samples as expected"
	has "$("$opsdeck" check test my-thing)" "my-thing: 5 of 5 samples as expected"
	has "$("$opsdeck" check lint my-thing)" "1 check: no fault"
	# A name that is not here is the shipped one.
	has "$("$opsdeck" check test files)" "files: "
	# A program in a source tree uses that tree.
	has "$(cd / && unset OPSDECK_DATADIR && "$opsdeck" check test files)" "files: "
}

@test "a check is tried on a host, recorded, committed and swept" {
	has "$("$opsdeck" check new my-thing)" "The new check already passes"
	# Before it is committed: on a real host, with each rule and its value.
	said=$("$opsdeck" check run --worktree --explain "$host" my-thing)
	has "$said" "== sent for handles | /usr/bin/cat /proc/sys/fs/file-nr"
	has "$said" "== rule 1, unknown | .share == null"
	has "$said" "enough file handles"

	# What the host said is a sample that holds.
	"$opsdeck" check run --worktree --record "$host" my-thing >"$tmp/here.yml"
	has "$(cat "$tmp/here.yml")" "origin: made"
	printf 'state: ok\nsummary: "%s"\n' "$(printf '%s\n' "$said" | sed -n 's/^== ok | //p')" >"$tmp/finding.yml"
	{ echo here: && sed 's/^/  /' "$tmp/here.yml"; } >>checks/my-thing/samples.yml
	refused 1 'my-thing/here: the sample has no' "$opsdeck" check test my-thing
	{ echo '  expected:' && sed 's/^/    /' "$tmp/finding.yml"; } >>checks/my-thing/samples.yml
	has "$("$opsdeck" check test my-thing)" "my-thing: 6 of 6 samples as expected"

	# A sample and its finding can also be files of their own.
	install -D -m 644 "$tmp/here.yml" checks/my-thing/samples/here.yml
	install -D -m 644 "$tmp/finding.yml" checks/my-thing/expected/here.yml
	has "$("$opsdeck" check test my-thing)" "my-thing: 7 of 7 samples as expected"

	# An older schema is brought up to date with the next check.
	echo '{}' >checks/schema.json
	"$opsdeck" check new other-thing >/dev/null
	cmp checks/schema.json "$src/checks/schema.json"
	rm -r checks/other-thing runbooks/other-thing.md

	git add checks runbooks
	git commit -qm "checks: watch my thing"
	"$opsdeck" repo validate >/dev/null
	accept >/dev/null
	"$opsdeck" sweep "$host" >/dev/null
	has "$("$opsdeck" status --all)" "my-thing"
}
