#!/usr/bin/env bats
# What the shells are offered. tests/long/package.sh presses Tab in each of them.

load ../tools/case.sh

offers() { "$opsdeck" complete -- "$@" | cut -f 1 | paste -sd ' '; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks
	cp -r "$src/checks/reachable" checks
	printf 'estate: tab\nhosts:\n  web1: {transport: local}\n  db1: {transport: local}\n' >fleet.yml
	git add -A && git commit -qm "an estate"
}

@test "commands and options are offered" {
	is "$(offers swe)" sweep
	is "$(offers --read-only che)" check
	is "$(offers check l)" "list lint"
	is "$(offers server notify '')" explain
	is "$(offers work)" ""
	is "$(offers sweep --fa)" --fail-on
	is "$(offers status --fa)" ""
	is "$(offers sweep --fail-on cr)" crit
	is "$("$opsdeck" complete -- nonsense '' || echo $?)" 1
}

@test "all ways to ask for help give the same text" {
	is "$("$opsdeck" sweep -h)" "$("$opsdeck" sweep --help)"
	has "$("$opsdeck" repo -h)" "  validate  "
	is "$("$opsdeck" help proposal review)" "$("$opsdeck" proposal review -h)"
	is "$("$opsdeck" help)" "$("$opsdeck" --help)"
	is "$("$opsdeck" repo)" "$("$opsdeck" repo -h)"
	is "$(offers help proposal rev)" "review revert"
	is "$(offers server audit '')" verify
}

@test "no server is started" {
	is "$(offers sweep '')" ""
	[ ! -e "$tmp/.local/state/opsdeck" ] || fail "a store was made"
}

@test "hosts and checks are offered from the store" {
	"$opsdeck" sweep >/dev/null
	cd /
	is "$(offers --repo "$tmp/ops" sweep db1 w)" web1
	is "$(offers diff --repo="$tmp/ops" web1 '')" reachable
	is "$(offers --repo "$tmp/ops" status '')" "web1 db1"
	is "$(offers --repo "$tmp/ops" check run web1 '')" reachable
}
