#!/usr/bin/env bats
# A weakness that a host has from the start is a suggestion; one that is new, or comes back, is a warning.

load ../tools/case.sh

suggestions() { "$opsdeck" get suggestions | tr -s ' '; }
doors() { "$opsdeck" status "$1" doors | tr -s ' '; }

# open HOST DOOR...
open()
{
	host=$1
	shift
	printf '%s\n' "$@" >"$tmp/$host/doors.list.out"
	sweep
}

first_day()
{
	open a front garden
	adopt >/dev/null
	sweep
}

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/doors "$tmp/a" "$tmp/b"
	cp -r "$src/checks/reachable" checks
	cat >checks/doors/check.yml <<-'END'
		title: Doors
		about: Which doors are open.
		applies: everywhere
		commands:
		  list: {argv: [/bin/cat, /run/doors], read: {type: lines, empty: true}}
		facts: .list.value
		items: 'map({name: ., line: .} + if . == "vault" then crit("lock it") else warn("close it") end)'
		ok: '"as in the reference"'
		baseline: {type: lines, from: .}
	END
	cat >fleet.yml <<-END
		estate: house
		sweep: {every: 1d}
		hosts:
		  a: {transport: replay, replay: $tmp/a}
		  b: {transport: replay, replay: $tmp/b}
		  c: {transport: replay, replay: $tmp/b, without: [doors]}
	END
	git add -A && git commit -qm "an estate"
	echo front >"$tmp/b/doors.list.out"
}

@test "the first day has no warnings" {
	open a front garden
	lacks "$("$opsdeck" status)" warn
	adopt >/dev/null
	sweep
	has "$(doors a)" "as in the reference; 2 suggestions"
	has "$(suggestions)" "suggestion a | garden doors close it"
	has "$("$opsdeck" status)" "3 suggestions:"
	has "$("$opsdeck" status --json)" '"state": "ok"'
	has "$("$opsdeck" briefing)" "Nothing needs your attention"
	"$opsdeck" sweep --fail-on unknown >/dev/null || fail "a suggestion counts as a problem"
}

@test "the agent sees each one once" {
	first_day
	said=$("$src/tests/tools/mcp-call" findings '{}' "$opsdeck" agent mcp)
	has "$said" "suggestion a,b doors | front: close it"
	said=$("$src/tests/tools/mcp-call" findings '{"host": "b"}' "$opsdeck" agent mcp)
	lacks "$said" garden
	refused 4 "the check doors is off on c" "$opsdeck" status c doors
}

@test "an exception takes it off the list, until it ends" {
	first_day
	"$opsdeck" except a doors --item garden -m "it is summer" >/dev/null
	lacks "$(suggestions)" garden
	has "$("$opsdeck" status)" "2 suggestions:"
	has "$("$opsdeck" status --json)" '"state": "ok"'
	"$opsdeck" except b doors -m "we have guests" >/dev/null
	lacks "$(suggestions)" "suggestion b"
	"$opsdeck" silence end "$("$opsdeck" silence list | awk '/guests/ { print $1 }')" -m "they have left" >/dev/null
	has "$(suggestions)" "suggestion b | front"

	step="one that comes back is a warning"
	open a front
	adopt >/dev/null
	open a front garden
	has "$(doors a)" "garden: close it"
	has "$(doors a)" "doors warn" # in spite of the exception
	lacks "$(suggestions)" garden

	step="a reason ends it"
	echo 'gar*  # except: for the cat' >>refs/a/doors
	commit_and_accept
	sweep
	has "$(doors a)" "as in the reference; 1 suggestion"
}

@test "adopting does not soften what is critical" {
	first_day
	open b front vault
	adopt b >/dev/null
	sweep
	has "$(doors b)" "doors crit"
}
