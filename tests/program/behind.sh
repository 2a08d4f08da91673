#!/bin/sh
# What is down is one finding with the hosts behind it: in status, findings, the cockpit and notifications.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

OPSDECK_STATE=$tmp/state
export OPSDECK_STATE
clean_up() { "$src/tests/lab/loopback" stop "$tmp/sshd"; }
"$src/tests/lab/loopback" 1 "$tmp/sshd"
mkdir -p "$tmp/ops/checks" "$tmp/ops/runbooks" "$tmp/state"
cd "$tmp/ops"
git init -q -b main
cp -r "$src/checks/reachable" checks/
chmod -R u+w checks
cp "$src/runbooks/reachable.md" runbooks/
echo "rules: []" >policy.yml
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
echo "notify: [/usr/bin/tee, -a, $tmp/told]" >"$tmp/state/serve.yml"
: >"$tmp/told"

# Sweep while exactly these hosts are down.
down()
{
	rm -f "$tmp"/*/unreachable
	for host; do echo "no route to $host" >"$tmp/$host/unreachable"; done
	"$opsdeck" sweep >/dev/null
}
# The next notification has this text. One too many makes the following call fail.
count=0
told()
{
	count=$((count + 1))
	until [ "$(wc -l <"$tmp/told")" -ge "$count" ]; do sleep 0.05; done
	has "$(tr -d '"' <"$tmp/told" | sed -n "${count}s/.*,host:\([^,]*\),.*,to:\([a-z]*\),summary:\(.*\),cause:.*,hosts:/\1 \2: \3 /p")" "$1"
}
unreachable() { "$opsdeck" "$@" | awk '/^[a-z].* unreachable / { printf "%s ", $1 }'; }

step="info names the serve.yml in force"
has "$("$opsdeck" info | field config)" /state/serve.yml
has "$("$opsdeck" sweep --json)" '"ok": 6'
has "$("$opsdeck" info | field config)" /state/serve.yml

step="one host alone"
down vm1
told "vm1 unreachable: no route to vm1 [vm1]"
down
told "vm1 ok: answers"

step="a hypervisor"
down pve vm1 vm2
told "pve unreachable: down with 2 hosts behind it: no route to pve [pve,vm1,vm2]"
is "$(unreachable status)" "pve "
is "$(unreachable findings)" "pve "
has "$("$opsdeck" status --json)" '"outage": "pve"'
has "$("$opsdeck" findings --host pve --json)" '"text": "no route to vm2"'
has "$("$opsdeck" findings --host vm1)" "no route to vm1"
has "$("$opsdeck" log)" "no route to vm2"

step="a host that stays down is shown again"
down vm2
told "pve ok: back with 1 of 2 hosts behind it [pve,vm1]"
is "$(unreachable status)" "vm2 "
down
told "vm2 ok"

step="a switch is down when everything behind it is"
down pve nas
told "nas unreachable: 2 hosts behind switch are down [nas,pve]"
is "$(unreachable status)" "pve nas "
down pve nas vm1 vm2
told "switch unreachable: all 4 hosts behind it are down [vm1,vm2]"
is "$(unreachable status)" "switch "

step="the cockpit"
printf '%s\n' "save-screen $tmp/home" open "save-screen $tmp/list" >"$tmp/script"
"$opsdeck" --read-only --script "$tmp/script" --size 120x30
has "$(cat "$tmp/home")" "switch  all 4 hosts behind it are down"
lacks "$(cat "$tmp/home")" "no route"
has "$(cat "$tmp/list")" "no route to vm2"
lacks "$(cat "$tmp/list")" gate
down
told "switch ok: back with 4 of 4 hosts behind it [nas,pve,vm1,vm2]"

step="the bastion reaches nothing"
down pve nas vm1 vm2 gate far
told " unreachable"
told " unreachable"
is "$(unreachable status)" ""
has "$("$opsdeck" status | tr -s ' ')" "(all) unknown"
"$opsdeck" --read-only --script "$tmp/script" --size 120x30
has "$(cat "$tmp/home")" "the bastion reaches nothing"
has "$(cat "$tmp/list")" "no route to far"
down
told " ok: back"
told " ok: back"

step="an outage does not hide a wrong host key"
echo "  odd: {address: 127.0.0.1, port: $(cut -f 3 "$tmp/sshd/hosts.tsv"), behind: gate, deadline: 2m}" >>fleet.yml
git commit -qam "a host whose key is not known"
accept >/dev/null
down
told "odd unreachable"
down gate far
is "$(unreachable status)" "gate odd "
told "gate unreachable: down with 1 host behind it: no route to gate [far,gate]"

step="a host that is back does not end the outage before it"
down gate
told "far ok"
lacks "$(cat "$tmp/state/serve.log")" "runtime error"
