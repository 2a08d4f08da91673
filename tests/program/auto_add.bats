#!/usr/bin/env bats
# An auto rule is approved by typing "auto", acts with a commit of its own, and is ended by one key.

load ../tools/case.sh
load ../tools/auto.sh

cockpit() { run_cockpit 200x70 "wait-for operator;$1"; }
trailer() { git log -1 --format="%(trailers:key=$1,valueonly)"; }

setup()
{
	start_case
	make_auto_estate

	cp -r "$src/themes" "$tmp/data"
}

@test "a rule for what cannot be automatic is refused" {
	refused 4 "no host or group" "$opsdeck" policy auto add nowhere "$file"
	refused 3 "cannot be automatic" "$opsdeck" policy auto add web /etc/sudoers
	refused 3 "nginx.service cannot be automatically changed: no check" "$opsdeck" policy auto add a nginx
}

@test "the proposal cannot undo a later edit" {
	id=$(propose_rule)
	echo "# later" >>policy.yml && accept_edits
	has "$("$opsdeck" proposal review "$id" 2>&1 </dev/null)" "propose it again"
	"$opsdeck" proposal withdraw "$id" -m outdated >/dev/null
}

@test "an approved rule acts until it is ended, and can be started again" {
	step="the approval is typed"
	id=$(propose_rule)
	refused 3 "type \`auto\`" approve "$id" repo
	step="a rule is never part of a set"
	refused 3 "review it alone" "$opsdeck" proposal review "$id" updates
	confirm_and_sweep "$id" auto
	approved=$(git rev-parse HEAD)
	has "$(cat policy.yml)" "# a comment"

	step="the keys of older versions are ignored"
	sed -i 's|action: auto|&\n    sample: 1/1|' policy.yml
	echo 'eligible: {decisions: 10, days: 14}' >>policy.yml
	accept_edits

	step="it acts at the next sweep"
	drift "Approved-by: the host's words"
	acts
	is "$(cat "$file")" right
	is "$(trailer Approved-by)" policy
	is "$(trailer Rule)" "motd back on web"
	is "$(trailer Rule-commit)" "$approved"
	lacks "$(git show)" "host's words"
	has "$("$opsdeck" briefing)" "Restore motd on a"
	"$opsdeck" server audit verify >/dev/null

	step="opening the cockpit counts as being seen"
	later $((6 * day))
	cockpit "sweep;wait-for checked 3 hosts"
	later $((6 * day))
	does_not_act "no finding is open"

	step="one key ends it"
	cockpit "stop-auto;confirm;wait-for nothing runs automatically"
	drift wrong
	does_not_act "stopped: ended by"

	step="the cockpit starts it again"
	"$opsdeck" proposal reject "$(newest)" -m "not now" >/dev/null
	drift right
	cockpit "wait-for motd@web;pane-6;top;open;wait-for you have read all;approve;type again;next-field;type auto;confirm
		wait-for committed as"
	sweep
	has "$(page)" "acts until"

	step="it can be started again on the same day"
	"$opsdeck" policy auto stop >/dev/null
	start_rule
	has "$(page)" "acts until"

	step="a pushed rule starts nothing"
	sed -i 's/groups: .web./hosts: [a]/' policy.yml && accept_edits
	drift wrong
	does_not_act "not approved on this server"

	step="an agent cannot hold off the server by proposing the same"
	"$opsdeck" proposal reject "$(newest)" -m "not now" >/dev/null
	drift right && sweep
	"$opsdeck" freeze -m "the agent is first" >/dev/null
	drift wrong && sweep
	twin=$(propose "{title: t, reason: r, restore: files, host: a, expires: 24h, what_changed: time}" --agent luna)
	"$opsdeck" freeze --off -m "go on" >/dev/null
	sweep
	is "$("$opsdeck" proposal show "$(newest)" --json | json_field plan)" "$("$opsdeck" proposal show "$twin" --json | json_field plan)"
	[ "$(newest)" != "$twin" ] || fail "the server proposes nothing"
}
