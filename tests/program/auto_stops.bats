#!/usr/bin/env bats
# Each stop ends an automatic rule, by name and for good.

load ../tools/case.sh
load ../tools/auto.sh

exceed_budget()
{
	sed -i "s|budget: .*|budget: {$1}|" policy.yml && accept_edits
	drift wrong && acts
	later $((2 * day))
	drift wrong
	stopped "budget used up: 1 in 5d"
}

setup()
{
	start_case
	make_auto_estate

	start_rule
}

@test "a failed verification stops the rule" {
	drift wrong && echo fails >"$tmp/flag"
	acts
	is "$(cat "$file")" wrong
	stopped "failed: $id on a"
}

@test "a rule stops when the finding comes back" {
	drift wrong && acts
	later $((day - 3600))
	drift wrong
	stopped "back within 24 h: $id on a"
	step="a stopped rule asks a person, once"
	is "$("$opsdeck" proposal list | grep -cF '(opsdeck)')" 1
	"$opsdeck" proposal reject "$(newest)" -m no >/dev/null
	sweep
	lacks "$("$opsdeck" proposal list)" waiting
}

@test "a rule stops when the budget of a host is used up" {
	exceed_budget 'host: 1/5d, all: 9/1d'
}

@test "a rule stops when the budget of all hosts is used up" {
	exceed_budget 'host: 9/1d, all: 1/5d'
}

@test "a rule stops when too many hosts are broken" {
	echo crit >"$tmp/flag"
	stopped "too much is broken: 3 of 3"
}

@test "a rule stops when the cluster is weak" {
	echo weak >"$tmp/flag"
	stopped "too much is broken: the cluster cannot lose another member"
}

@test "a rule stops when no operator is seen" {
	later $((7 * day))
	stopped "no operator seen for 7 days"
}

@test "a rule stops when a person reverts its change" {
	drift wrong && acts
	confirm_and_sweep "$(propose "{revert: $id}")" a
	has "$(page)" "stopped: reference changed"
}

@test "a rule stops when the agent is not separated" {
	echo '{title: t, reason: r, steps: [{reference: README.md, content: x}]}' | "$opsdeck" proposal new --agent luna - >/dev/null
	stopped "agent not separated"
	step="no rule starts meanwhile"
	refused 3 "agent not separated" "$opsdeck" policy auto add web "$file"
}
