#!/usr/bin/env bats
# What the key p offers for a finding with several failing items.

load ../tools/case.sh

# offer TEXT UNIT...: each unit is behind a failing site, and the finding also has drift. p must show the text.
offer()
{
	printf '%s\n' "${@:2}" >"$tmp/units"
	sweep
	run_cockpit 80x24 "wait-for operator;wait-for HTTP 502;propose;wait-for $1"
}

@test "a step is offered for all failing items, and once for each object" {
	start_case
	export LC_ALL=C.UTF-8 OPSDECK_STATE="$tmp/state"
	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/pages refs/web1
	echo 'estate: e
hosts: {web1: {transport: local, tags: [pages]}}' >fleet.yml
	echo old.service >refs/web1/pages
	cat >checks/pages/check.yml <<-END
		title: Pages
		about: Each line is the unit behind a failing site.
		runbook: services
		applies: {tags: [pages]}
		commands: {list: {argv: [/bin/cat, $tmp/units], read: lines}}
		facts: '{units: .list.value}'
		items: '.units | to_entries | map({name: "site\(.key)", unit: .value} + crit("HTTP 502"))'
		ok: '"fine"'
		columns: [{name: unit, help: the unit}]
		steps: [{unit: "{unit}", do: restart}]
		baseline: {type: lines, from: .units}
	END
	git add -A && git commit -qm "an estate"
	offer "unit shop.service on web1" shop.service shop.service
	offer "unit shop.service on web1, unit api.service on web1" shop.service api.service
}
