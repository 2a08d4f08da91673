#!/usr/bin/env bats
# What is down is one finding with the hosts behind it: in status, findings, the cockpit and notifications.

load ../tools/case.sh

clean_up() { [ ! -d "$tmp/sshd" ] || "$src/tests/lab/loopback" stop "$tmp/sshd"; }

# Sweep while exactly these hosts are down.
down()
{
	rm -f "$tmp"/*/unreachable
	for host; do echo "no route to $host" >"$tmp/$host/unreachable"; done
	"$opsdeck" sweep >/dev/null
}

unreachable() { "$opsdeck" "$@" | awk '/^[a-z].* unreachable / { printf "%s ", $1 }'; }

setup()
{
	start_case

	OPSDECK_STATE=$tmp/state
	export OPSDECK_STATE
	mkdir -p "$tmp/ops/checks" "$tmp/ops/runbooks" "$tmp/state"
	cd "$tmp/ops"
	git init -q -b main
	cp -r "$src/checks/reachable" checks/
	chmod -R u+w checks
	cp "$src/runbooks/reachable.md" runbooks/
	echo "rules: []" >policy.yml
	echo "{confirm_after: 1s, group_wait: 1s, group_every: 0s, briefing: never}" >notify.yml
	{
		echo "estate: racks"
		echo "sweep: {every: 1d}"
		echo "hosts:"
		for pair in vm1:pve vm2:pve pve:switch nas:switch gate:uplink far:gate; do
			mkdir "$tmp/${pair%:*}"
			echo "  ${pair%:*}: {transport: replay, replay: $tmp/${pair%:*}, behind: ${pair#*:}}"
		done
	} >fleet.yml
	git add -A
	git commit -qm racks
	echo "channels: {}" >"$tmp/state/serve.yml"
}

@test "info names the serve.yml in force" {
	has "$("$opsdeck" server info | field config)" /state/serve.yml
	has "$("$opsdeck" sweep --json)" '"ok": 6'
	has "$("$opsdeck" server info | field config)" /state/serve.yml
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "a host that is down stands for the hosts behind it" {
	step="one host alone"
	down vm1
	is "$(unreachable status)" "vm1 "

	step="a hypervisor"
	down pve vm1 vm2
	has "$("$opsdeck" status --all)" "down with 2 hosts behind it"
	is "$(unreachable status)" "pve "
	is "$(unreachable status --all)" "pve "
	has "$("$opsdeck" status --json)" '"outage": "pve"'
	has "$("$opsdeck" status pve --json)" '"text": "no route to vm2"'
	has "$("$opsdeck" status vm1)" "no route to vm1"
	has "$("$opsdeck" history)" "no route to vm2"

	step="a host that stays down is shown again"
	down vm2
	is "$(unreachable status)" "vm2 "
	down
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "a switch is down when everything behind it is" {
	down pve nas
	is "$(unreachable status)" "pve nas "
	down pve nas vm1 vm2
	is "$(unreachable status)" "switch "

	step="the cockpit"
	printf '%s\n' "save-screen $tmp/home" open "save-screen $tmp/list" >"$tmp/script"
	"$opsdeck" --read-only --script "$tmp/script" --size 120x30
	has "$(cat "$tmp/home")" "switch  all 4 hosts behind it are down"
	lacks "$(cat "$tmp/home")" "no route"
	has "$(cat "$tmp/list")" "no route to vm2"
	lacks "$(cat "$tmp/list")" gate
	down

	step="the bastion reaches nothing"
	down pve nas vm1 vm2 gate far
	is "$(unreachable status)" ""
	has "$("$opsdeck" status | tr -s ' ')" "(all) reachable unknown"
	"$opsdeck" --read-only --script "$tmp/script" --size 120x30
	has "$(cat "$tmp/home")" "the bastion reaches nothing"
	has "$(cat "$tmp/list")" "no route to far"
	down
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "a channel gets one message for an outage" {
	down
	"$opsdeck" server stop >/dev/null
	flock "$tmp/state/store.lock" true
	echo "channels: {log: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$tmp/state/serve.yml"
	: >"$tmp/sent"
	down pve vm1 vm2
	wait_for grep -qF "pve and 2 hosts behind it" "$tmp/sent"
	is "$(wc -l <"$tmp/sent")" 1
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}

@test "an outage does not hide a wrong host key" {
	"$src/tests/lab/loopback" 1 "$tmp/sshd"
	down
	echo "  odd: {address: 127.0.0.1, port: $(cut -f 3 "$tmp/sshd/hosts.tsv"), behind: gate, deadline: 2m}" >>fleet.yml
	git commit -qam "a host whose key is not known"
	accept >/dev/null
	down
	down gate far
	is "$(unreachable status)" "gate odd "

	step="a host that is back does not end the outage before it"
	down gate
	is "$(unreachable status)" "gate odd "
	lacks "$(cat "$tmp/state/serve.log")" "runtime error"
}
