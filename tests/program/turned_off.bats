#!/usr/bin/env bats
# A check that is turned off while it runs leaves no finding.

load ../tools/case.sh

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/slow
	cp -r "$src/checks/reachable" checks
	mkfifo "$tmp/pipe"
	cat >checks/slow/check.yml <<-END
		title: Slow
		about: It waits for the test.
		applies: {tags: [slow]}
		commands: {wait: {argv: [/bin/cat, $tmp/pipe], read: lines, timeout: 60s}}
		facts: .wait.value
		rules: [{when: "true", state: crit, say: ".[0]"}]
	END
	printf 'estate: off\nsweep: {every: 1d, deadline: 2m}\nhosts: {a: {transport: local, tags: [slow]}}\n' >fleet.yml
	git add -A && git commit -qm "an estate"
}

@test "the late result of a check that was turned off is dropped" {
	"$opsdeck" sweep >/dev/null &
	exec 5>"$tmp/pipe" # returns once the check runs
	sed -i 's/tags: \[slow]/&, without: [slow]/' fleet.yml
	commit_and_accept 5>&-
	echo "too late" >&5
	exec 5>&-
	wait $!
	sweep
	lacks "$("$opsdeck" status --all)" slow
}
