#!/usr/bin/env bats
# An alarm starts the agent by rules, and its proposal reaches a channel. tests/lab/test_night.sh has a real unit.

load ../tools/case.sh

configure()
{
	"$opsdeck" server stop >/dev/null
	printf '%s\n' "channels: {phone: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" \
		"ask: {run: [/bin/sh, $tmp/agent], $1}" >"$state/serve.yml"
}

sent() { wait_for grep -F "$1" "$tmp/sent" >/dev/null; }

# light HOST TEXT: wait for the alarm. The server has decided about the agent before it sends that.
light()
{
	echo "$2" >"$tmp/$1/lamp"
	sweep
	sent "$2"
}

starts() { "$opsdeck" server audit --limit 1000 | grep agent-started | sed 's/.*| //' | tac | xargs; }

setup()
{
	start_case

	state=$tmp/state
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$state"
	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/lamp "$state" "$tmp/far1" "$tmp/far2" "$tmp/up"
	cp -r "$src/checks/reachable" checks
	cat >checks/lamp/check.yml <<-'END'
		title: Lamp
		about: Is crit unless its file says off.
		applies: {tags: [lamp]}
		params: {lamp: {type: text, required: true, help: the file}}
		commands: {lamp: {argv: [/usr/bin/cat, "{lamp}"], read: lines}}
		facts: "{says: .lamp.value[0]}"
		rules: [{when: '.says != "off"', state: crit, say: .says}]
		ok: '"fine"'
	END
	{
		printf '%s\n' 'estate: rules' 'sweep: {every: 1d}' 'groups: {chosen: [a, b, c, x, e, far1, far2]}' hosts:
		for h in a b c x e other; do
			mkdir "$tmp/$h" && echo off >"$tmp/$h/lamp"
			echo "  $h: {transport: local, tags: [lamp], scratch_dir: $tmp/$h, params: {lamp: $tmp/$h/lamp}}"
		done
		for h in far1 far2; do echo "  $h: {transport: replay, replay: $tmp/$h, behind: switch}"; done
		echo "  up: {transport: replay, replay: $tmp/up}"
	} >fleet.yml
	rules='confirm_after: 1s
group_wait: 0s
group_every: 0s
briefing: "07:30"'
	echo "$rules" >notify.yml
	git add -A && git commit -qm "an estate"

	# The agent waits for the file "go", so an alarm that waited for it would never come.
	cat >"$tmp/agent" <<-END
		cat >$tmp/input
		wait_for test -e $tmp/go
		if grep -q '^crit a ' $tmp/input; then
			echo '{title: Put the lamp out, reason: r, steps: [{file: $tmp/a/lamp, host: a, content: "off"}], verify: [{check: lamp, host: a}]}' |
				$opsdeck proposal new - --agent luna >/dev/null
		fi
		echo "Somebody has lit the lamp."
	END
	: >"$tmp/sent"
}

@test "an error in the rules stops the server from starting" {
	for case in 'when: [{states: ok}]#crit, unreachable' 'when: [{check: lamp}]#checks' 'when: [{hosts: []}]#empty list' 'per_day: 0#per_day'; do
		configure "${case%#*}"
		refused 1 "${case#*#}" "$opsdeck" sweep
		rm "$state/serve.yml"
	done
}

@test "a rule starts the agent once for each cause, within its budget" {
	step="it is off unless configured"
	configure "timeout: 10m"
	sweep
	light e "lit before the rules"
	is "$(starts)" ""

	step="the alarm does not wait, and a second message names the fix"
	configure "when: [{hosts: chosen, states: [crit, unreachable]}], per_day: 3"
	light a "a is lit"
	is "$(starts)" "a lamp"
	touch "$tmp/go"
	sent "waiting: P-1 Put the lamp out"
	has "$(tail -n 1 "$tmp/sent")" ', about lamp on a: opsdeck proposal review P-1'
	has "$(cat "$tmp/input")" "do not wait for the decision"
	is "$(proposal_state P-1)" proposed
	run_cockpit 80x24 "wait-for operator;command;type a;key enter;open;wait-for Somebody has lit the lamp;wait-for by a rule"

	step="not for another host, nor twice for one cause"
	light other "other is lit"
	echo "a is lit" >"$tmp/b/lamp"
	sweep
	sent "crit: lamp on b"
	is "$(starts)" "a lamp"

	step="not for its own change"
	id=$(propose "{title: t, reason: r, steps: [{file: $tmp/c/lamp, host: c, content: \"lit by the agent\"}]}" --agent luna)
	must_commit "$id" c
	sweep
	sent "lit by the agent"
	is "$(starts)" "a lamp"
	# A note cannot be the cause of anything.
	must_commit "$(propose '{note: lamps, text: They are lit.}' --agent luna)" repo

	step="once for an outage"
	echo "no route" | tee "$tmp/far1/unreachable" >"$tmp/far2/unreachable"
	sweep
	sent "2 hosts behind switch"
	is "$(starts)" "a lamp switch reachable"

	step="the budget outlives the server"
	configure "when: [{checks: lamp}], per_day: 2"
	light x "x is lit"
	is "$(starts)" "a lamp switch reachable"
	run_cockpit 80x24 "wait-for operator;command;type x;key enter;open;wait-for the agent was not started"

	step="quiet hours hold a proposal back, but not one whose alarm rings"
	printf '%s\n' "$rules" 'quiet_hours: [mon-sun]' 'rules: [{hosts: x, notify: now}]' >notify.yml
	commit_and_accept
	fix() { propose "{title: Fix $1, reason: r, steps: [{file: $tmp/$1/lamp, host: $1, content: \"off\"}], verify: [{check: lamp, host: $1}]}" --agent luna; }
	quiet=$(fix b)
	is_reviewed() { "$opsdeck" proposal show "$1" | grep -F "end of change"; }
	wait_for is_reviewed "$quiet" >/dev/null
	sent "proposal review $(fix x)"
	lacks "$(cat "$tmp/sent")" "Fix b"
	echo "$rules" >notify.yml
	commit_and_accept
	sent "waiting: $quiet Fix b"

	step="a proposal that is not due yet joins the message about an older one"
	printf '%s\n' "${rules/1s/1h}" 'quiet_hours: [mon-sun]' >notify.yml
	commit_and_accept
	wait_for is_reviewed "$(fix other)" >/dev/null
	wait_for is_reviewed "$(propose '{note: bulbs, text: They are old.}' --agent luna)" >/dev/null
	echo "${rules/1s/1h}" >notify.yml
	commit_and_accept
	sent "waiting: 2 proposals"

	step="each is announced once, and stays valid overnight"
	is "$(grep -c 'proposal review P-1' "$tmp/sent")" 1
	expires=$("$opsdeck" proposal show P-1 | sed -n 's/.*expires \([0-9-]*\).*/\1/p' | sed -n 1p)
	[ "$(date -d "$expires" +%s)" -gt "$(date -d tomorrow +%s)" ] || fail "it expires on $expires"
}
