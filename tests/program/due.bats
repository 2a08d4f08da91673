#!/usr/bin/env bats
# A commit makes due the checks that it concerns, and no others. Each run of a check leaves a file.

load ../tools/case.sh

# check NAME TAG
check()
{
	mkdir -p "checks/$1"
	cat >"checks/$1/check.yml" <<END
title: The $1 check
about: Counts its runs.
applies: {tags: [$2]}
every: 6h
params: {$1_limit: {type: number, default: 1, help: a limit}}
commands: {mark: {argv: [/usr/bin/mktemp, "$tmp/runs/{name}-$1.XXXXXX"], read: lines}}
facts: "{}"
rules: [{when: "\$params.$1_limit > 9", state: crit, say: '"too high"'}]
ok: '"limit \(\$params.$1_limit)"'
END
}

# fleet A B: the settings of these two hosts.
fleet()
{
	printf '%s\n' 'estate: due' 'sweep: {every: 1h, deadline: 200s}' 'hosts:' "  a: {transport: local, scratch_dir: $tmp/a, $1}" \
		"  b: {transport: local, $2}" '  last: {transport: local, tags: [last]}' >fleet.yml
}

is_judged() { "$opsdeck" status --all | grep -q "limit -$round\$"; }
has_ended() { "$opsdeck" status --json | grep -q '"swept": *"'; }

ran()
{
	round=$((round + 1))
	sed -i "s/default: [-0-9]*,/default: -$round,/" checks/last/check.yml
	commit_and_accept
	wait_for is_judged
	wait_for has_ended
	is "$(find "$tmp/runs" -type f ! -name 'last-*' -printf '%f\n' | sed 's/[.].*//' | sort -u | xargs)" "$*"
	rm "$tmp"/runs/*
}

setup()
{
	start_case

	export OPSDECK_STATE="$tmp/state"
	# ran RUN...: accept all edits; then exactly these checks run. One more always does, to tell when the sweep is over.
	round=0

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir "$tmp/runs" "$tmp/a" runbooks
	check left both && check right both && check extra extra && check last last
	fleet 'tags: [both]' 'tags: [both]'
	git add -A && git commit -qm "an estate"
	sweep
	ran a-left a-right b-left b-right
}

@test "an edit of a runbook, reference, param or check concerns only its checks" {
	step="a runbook concerns no check"
	echo '# Left' >runbooks/left.md
	ran

	step="a reference concerns its check on its host"
	mkdir -p refs/b
	echo '# nothing' >refs/b/right.watch
	ran b-right
	git rm -q refs/b/right.watch
	ran b-right

	step="a param concerns the checks that name it"
	fleet 'tags: [both], params: {left_limit: 2}' 'tags: [both]'
	ran a-left
	fleet 'tags: [both]' 'tags: [both]'
	ran a-left

	step="a check is concerned on all its hosts"
	echo '# edited' >>checks/right/check.yml
	ran a-right b-right
}

@test "an edit of a host concerns only the checks that it affects" {
	step="a tag concerns the checks that it adds, each time"
	for _ in 1 2; do
		fleet 'tags: [both]' 'tags: [both, extra]'
		ran b-extra
		fleet 'tags: [both]' 'tags: [both]'
		ran
		lacks "$("$opsdeck" status --all)" extra
	done

	step="an interval concerns its check"
	fleet 'tags: [both]' 'tags: [both], every: {left: 5h}'
	ran b-left

	step="the way to a host concerns all its checks"
	fleet 'tags: [both]' 'tags: [both], every: {left: 5h}, deadline: 100s'
	ran b-left b-right

	step="an edit of fleet.yml that was only proposed is not taken for another"
	id=$(propose '{title: t, reason: r, steps: [{param: left_limit, value: 3, host: b}]}')
	fleet 'tags: [both]' 'tags: [both], every: {left: 5h}, deadline: 100s, params: {left_limit: 4}'
	commit_and_accept
	has "$("$opsdeck" check run b left)" "limit 4"
	ran b-left
	"$opsdeck" proposal withdraw "$id" -m "too late" >/dev/null
	must_commit "$(propose '{title: t, reason: r, steps: [{param: left_limit, value: 5, host: b}]}')" repo
	ran b-left
	has "$("$opsdeck" status --all)" "limit 5"
}

@test "a change on a host concerns all its checks" {
	has "$(approve "$(propose_file a "$tmp/a/motd" Hello)" a)" committed
	ran a-left a-right
}

@test "what becomes a secret leaves the store, also its free pages" {
	mkdir -p refs/b/files/etc
	seq -f "open sesame %g" 500 | tee "$tmp/door" >refs/b/files/etc/door
	sed -i "s|^commands: {|&door: {argv: [/usr/bin/cat, $tmp/door], read: lines}, |" checks/right/check.yml
	ran a-right b-right
	sweep && rm "$tmp"/runs/*
	grep -aq "open sesame" "$tmp"/state/store.db* || fail "it was never there"
	sed -i 's|/usr/bin/cat|/usr/bin/cksum|' checks/right/check.yml
	fleet 'tags: [both]' 'tags: [both], secret_files: [/etc/door]'
	ran a-right b-left b-right
	"$opsdeck" server stop >/dev/null
	! grep -aq "open sesame" "$tmp"/state/store.db* || fail "the store still has it"
	sweep
	ran a-left a-right b-left b-right
}

@test "edits are found among the references of many hosts" {
	for i in $(seq 100 219); do mkdir -p "refs/h$i" && echo 1 >"refs/h$i/left"; done
	ran
	echo 2 | tee refs/h100/left >refs/h219/left
	rm -r refs/h160
	for _ in 1 2 3; do said=$("$opsdeck" proposal review commits </dev/null); done
	is "$(echo "$said" | sed -n 's/^edited, not in force: //p' | xargs)" "refs/h100/left refs/h160/left refs/h219/left"
	ran
	lacks "$("$opsdeck" status --all)" "edits not in force"
}
