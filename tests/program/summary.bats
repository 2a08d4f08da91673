#!/usr/bin/env bats
# Cockpit, command line, briefing, agent and export call nothing ok that they cannot know.

load ../tools/case.sh

move_clock() { ahead=$1 && echo "$1" >"$HOME/clock"; }
agent() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" mcp; }

# estate_is STATE; $home is then the cockpit's home page.
estate_is()
{
	echo "save-screen $tmp/home" >"$tmp/script"
	LC_ALL=C.UTF-8 "$screen" --script "$tmp/script" --size 120x30 --read-only \
		--now "$(date -u -d "$ahead seconds" +%FT%TZ)" "$tmp"/.local/state/opsdeck/*/
	home=$(cat "$tmp/home")
	has "$("$opsdeck" status --json | grep '"state"' | head -n 1)" "\"$1\""
	has "$("$opsdeck" metrics --prometheus)" "opsdeck_estate_state{state=\"$1\"} 1"
}

make_estate()
{
	echo "{estate: sums, sweep: {every: 1d}, hosts: {a: {transport: replay, replay: $tmp/a}}}" >fleet.yml
	git add -A
	git commit -qm "a host"
	echo bad >"$tmp/a/dump.log.out"
	"$opsdeck" sweep >/dev/null
}

setup()
{
	start_case
	screen=$build/tests/screens/screen
	opsdeck=$build/tests/tools/moved_clock

	ahead=0

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/dump "$tmp/a"
	cp -r "$src/checks/reachable" checks
	cat >checks/dump/check.yml <<-'END'
		title: Dumps
		about: Whether the dump can be read.
		applies: everywhere
		view: backups
		commands:
		  log: {argv: [/bin/cat, /var/log/dump], read: lines}
		facts: .log.value
		rules: [{when: '.[0] == "bad"', state: crit, say: '"cannot be restored"'}]
		items: '[{name: "db", state: "ok", text: "made today"}]'
	END
}

@test "with a broken fleet.yml, nothing is ok" {
	echo 'hosts: [' >fleet.yml
	git add -A && git commit -qm "an estate"
	"$opsdeck" sweep >/dev/null 2>&1 || true
	estate_is unknown
	has "$home" "the ops repo has an error"
	lacks "$home" "everything matches"
	lacks "$home" "no host"
	has "$("$opsdeck" status --all 2>&1)" fleet.yml
	has "$("$opsdeck" briefing)" incomplete
	has "$(agent findings '{}')" fleet.yml
}

@test "a rule that fires counts even if all items are ok" {
	make_estate
	estate_is crit
	has "$home" "a  cannot be restored"
	lacks "$home" "all fresh"
}

@test "a misspelt name gets no empty answer" {
	make_estate
	for command in status history "silence list"; do
		# shellcheck disable=SC2086 # several words
		refused 4 "did you mean a?" "$opsdeck" $command aa
	done
	for command in status history; do
		refused 4 "did you mean dump?" "$opsdeck" $command '*' dmup
	done
	refused 4 "did you mean dump?" "$opsdeck" metrics a dmup
	has "$(agent findings '{"check": "dmup"}' 2>&1 || true)" "did you mean dump?"
}

@test "old results are not ok" {
	make_estate
	step="the results of a host that does not answer"
	echo good >"$tmp/a/dump.log.out"
	sweeps() { for _ in 1 2 3; do "$opsdeck" sweep >/dev/null; done; }
	sweeps
	echo "no route" >"$tmp/a/unreachable"
	sweeps
	estate_is unreachable
	lacks "$home" "all fresh"
	lacks "$("$opsdeck" briefing)" "unknown"
	rm "$tmp/a/unreachable"
	sweeps
	"$opsdeck" server stop >/dev/null

	step="a permanent server is stopped"
	mkfifo "$tmp/ready"
	"$opsdeck" server run --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	read -r _ <"$tmp/ready"
	kill $! && wait $!
	estate_is unknown
	has "$("$opsdeck" status)" "nothing is watched"
	"$opsdeck" sweep >/dev/null
	"$opsdeck" server stop >/dev/null

	step="a result is not stale between two sweeps"
	move_clock 80000
	estate_is ok
	has "$home" "all fresh"

	step="results that are a month old"
	move_clock 2592000
	estate_is unknown
	lacks "$home" "all fresh"
	has "$("$opsdeck" status 2>&1)" "2 unknown"
	has "$("$opsdeck" status)" "no recent result for 2 checks"
	lacks "$("$opsdeck" status)" "last seen"
	is "$("$opsdeck" status --only ok)" ""
	has "$("$opsdeck" diff a dump)" "unknown"
	has "$("$opsdeck" briefing)" "2 unknown"
	has "$("$opsdeck" metrics --prometheus)" 'opsdeck_hosts{state="ok"} 0'
	has "$(agent findings '{}')" "0 of 2 findings are ok"

	step="a host without any check"
	sed -i 's/{a: {/{b: {transport: local, without: [reachable, dump]}, a: {/' fleet.yml
	git commit -qam "another host"
	accept >/dev/null
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" briefing)" "not checked | b"
}
