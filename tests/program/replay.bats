#!/usr/bin/env bats
# The real server over recorded hosts: what a sweep finds, and that a program channel gets alarms and
# their end, also across a killed server. Waits for answers and messages, never for time.

load ../tools/case.sh

# sent TEXT: wait for a message with this text.
sent()
{
	wait_for grep -qF "$1" "$tmp/sent"
}

setup()
{
	start_case

	export OPSDECK_STATE="$tmp/state"
	mkdir "$tmp/state" "$tmp/ops"

	git config --global init.defaultBranch main

	# Three recorded hosts and one check: the first line of a file says how it is.
	cd "$tmp/ops"
	git init -q
	mkdir -p checks/mood runbooks
	{
		echo "estate: recorded"
		echo "sweep: {every: 1h}"
		echo "hosts:"
		for h in web1 web2 web3; do
			echo "  $h: {transport: replay, replay: $tmp/$h, tags: [linux], read: see-$h}"
			mkdir "$tmp/$h"
			echo "ok fine" >"$tmp/$h/mood.say.out"
		done
	} >fleet.yml
	echo "rules: []" >policy.yml
	echo "{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}" >notify.yml
	echo "# Mood" >runbooks/mood.md
	cat >checks/mood/check.yml <<-'END'
		title: Mood
		about: Says what was recorded.
		applies: {tags: [linux]}
		commands:
		  say: {argv: [/bin/true], read: lines}
		facts: '{line: (.say.value[0] // "")}'
		rules:
		  - {when: '.line | startswith("warn")', state: warn, say: .line}
		  - {when: '.line | startswith("crit")', state: crit, say: .line}
		ok: '"\(.line), seen by \($params.opsdeck_logins | join(" and "))"'
	END
	git add -A
	git commit -qm "recorded hosts"
}

@test "what was recorded is judged, and a sweep tells how many" {
	has "$("$opsdeck" sweep)" "3 hosts"
	is "$("$opsdeck" status --only ok | grep -c fine)" 3
	has "$("$opsdeck" status web2)" "seen by see-web2 and opsdeck-apply"
	echo "warn early" >"$tmp/web3/mood.say.out"
	"$opsdeck" sweep >/dev/null
	echo "ok fine" >"$tmp/web3/mood.say.out"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" history)" "warn early"

	"$opsdeck" server stop

	step="a channel that is added later gets no old problems"
	echo "channels: {log: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$tmp/state/serve.yml"
	: >"$tmp/sent"
	echo "crit two" >"$tmp/web2/mood.say.out"
	"$opsdeck" sweep >/dev/null
	sent "crit two"
	is "$(grep -c early "$tmp/sent")" 0

	step="a server that is killed remembers what it has reported"
	pid=$("$opsdeck" server info --json | sed -n 's/^ *"pid": \([0-9]*\),*$/\1/p')
	kill -9 "$pid"
	tail --pid="$pid" -f /dev/null
	echo "ok fine" >"$tmp/web2/mood.say.out"
	echo "gone" >"$tmp/web3/unreachable"
	"$opsdeck" sweep >/dev/null
	sent resolved
	has "$("$opsdeck" status)" "gone"
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "what a host sends cannot control the terminal" {
	printf 'ok \033]0;owned\007 fine\n' >"$tmp/web3/mood.say.out"
	has "$("$opsdeck" check run web3 mood)" "ok <U+001B>]0;owned<U+0007> fine"
	has "$("$opsdeck" check run "$(printf '\033[2J')" mood 2>&1)" "<U+001B>[2J" # errors have no marks
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "a file of the ops repo cannot control the terminal" {
	sweep
	printf 'a \033[2J note\n' >note.md
	has "$(VISUAL=true "$opsdeck" repo edit note.md -m r --yes 2>&1 </dev/null)" "a <U+001B>[2J note"
}

@test "a run that is not stored hides nothing from the next sweep" {
	sweep
	for mood in "warn seen" "ok fine"; do
		echo "$mood" >"$tmp/web3/mood.say.out"
		"$opsdeck" check run web3 mood >/dev/null || true
		"$opsdeck" sweep web3 >/dev/null
		has "$("$opsdeck" status web3)" "$mood"
	done
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "a host that leaves fleet.yml and comes back is checked again" {
	sweep
	cp fleet.yml "$tmp/fleet.yml"
	sed -i /web3/d fleet.yml
	git commit -qam "without web3"
	accept >/dev/null
	"$opsdeck" sweep >/dev/null
	cp "$tmp/fleet.yml" fleet.yml
	git commit -qam "with web3 again"
	accept >/dev/null
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" status web3)" "ok fine"
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "an unreachable host is explained by that, not by what was wrong before" {
	echo "crit two" >"$tmp/web2/mood.say.out"
	"$opsdeck" sweep web2 >/dev/null
	has "$("$opsdeck" status | grep web2)" "mood"
	echo "gone" >"$tmp/web2/unreachable"
	"$opsdeck" sweep web2 >/dev/null
	row=$("$opsdeck" status | grep web2)
	has "$row" "gone"
	case $row in *mood*) fail "the reason is mood in: $row" ;; esac
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "what was not recorded is unknown, not healthy" {
	sweep
	rm "$tmp/web1/mood.say.out"
	"$opsdeck" sweep web1 >/dev/null
	has "$("$opsdeck" status web1)" "unknown"
	lacks "$(cat "$tmp/state/serve.log")" Sanitizer
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}
