#!/usr/bin/env bash
# A host that is gone or hangs; a server killed, a link cut and a host killed in the middle of a step; a channel
# that hears of it, and a unit that restarts.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

slow_log() { on web1 sh -c 'cat /root/slow.log 2>/dev/null | wc -l'; }
slow_began() { [ "$(slow_log)" -ge "$1" ]; }
slow_ended() { on web1 sh -c 'touch /root/slow.end; ! pgrep -x slow-step'; }

# A program that runs until slow_ended asks.
slow_step()
{
	printf '#!/bin/sh\nrm -f /root/slow.end\ndate >>/root/slow.log\nuntil [ -e /root/slow.end ]; do sleep 0.1; done\n' >"$tmp/slow"
	"$lab" put web1 "$tmp/slow" /usr/local/bin/slow-step root:root 0755
	on web1 rm -f /root/slow.log
}

propose_slow()
{
	as_user luna propose <<-'END'
		title: A step that takes its time
		reason: To be cut in the middle.
		runbook: units
		steps:
		  - {command: [/usr/local/bin/slow-step], host: web1, timeout: 5m}
		verify:
		  - {check: sudoers, host: web1}
	END
}

# checked_at HOST: when its disks were last checked, in seconds since 1970
checked_at() { date +%s -d "$(deck max status "$1" disk --json | json "d['findings'][0]['at']")"; }

drop_sessions() # USER
{
	# shellcheck disable=SC2016 # the host's shell expands it
	on web1 sh -c 'for p in $(pgrep -u "$1" sshd); do kill -KILL "$p"; done' sh "$1"
}

silent() # FAULT
{
	local last began took
	say "$1"
	break_it "$1"
	drop_sessions opsdeck-read
	last=$(checked_at web1) began=$EPOCHSECONDS
	sweep
	took=$((EPOCHSECONDS - began))
	holds "$(finding web1 reachable)" '^unreachable' "$1: web1"
	[ "$(checked_at bastion)" -ge $((began - 1)) ] || fail "$1: the bastion is not fresh"
	holds "$(finding bastion reachable)" '^ok' "$1: the bastion"
	same "$(checked_at web1)" "$last" "$1: the last check of web1"
	until_true 90 "$1: the alarm" sent 'unreachable: web1'
	heal_it "$1"
	began=$EPOCHSECONDS
	sweep
	holds "$(finding web1 reachable)" '^ok' "$1: web1 healed"
	[ "$(checked_at web1)" -ge $((began - 1)) ] || fail "$1: web1 is not fresh again"
	say "  swept in $took s"
}

# start_slow COUNT: approve a slow step in the background, and wait until it has begun for the COUNTth time.
start_slow()
{
	id=$(propose_slow)
	review "$id"
	approve_apart "$id" "$tmp/said" "$tmp/rc" 'web1 as myself' &
	waiting=$!
	until_true 15 "the step runs" slow_began "$1"
	proposal_is "$id" applying || fail "$id is $(proposal_state "$id")"
}

# goes_on WHAT COUNT: the step is still running, and then the change is verified and committed.
goes_on()
{
	on web1 pgrep -x slow-step >/dev/null || fail "$1: the step was stopped"
	until_true 20 "$1: the step ends" slow_ended
	until_true 60 "$1: the commit" proposal_is "$id" committed
	same "$(slow_log)" "$2" "$1: how often the step ran"
}

# A program channel that appends each message to a file.
add_channel()
{
	on bastion sh -c 'cat >>/etc/opsdeck/serve.yml' <<<'channels: {log: {type: program, run: [/usr/bin/tee, -a, /var/lib/opsdeck/sent]}}'
	on bastion systemctl restart opsdeck.service
	until_true 20 "the server listens" server_answers
}
sent() { on bastion grep -qs "$1" /var/lib/opsdeck/sent; }

all_hosts=(bastion web1) checks=(disk sudoers) deadline=20s
lab_up
slow_step
prepare_hosts
install_build
estate_repo
as max sh -ec 'echo "{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}" >notify.yml
	git add -A; git commit -qm notify'
estate_setup
add_channel
estate_trust
estate_sudoers
sweep
estate_adopt
sweep
silent network
silent hang

give_max_his_key
say "the server is killed in the middle of a step"
start_slow 1
on bastion systemctl kill --kill-whom=main --signal=KILL opsdeck.service
wait $waiting
[ "$(cat "$tmp/rc")" != 0 ] || fail "the client of a killed server ended well"
until_true 30 "the unit comes back by itself" server_answers
goes_on killed 1

say "the link is cut and sshd restarts in the middle of a step"
start_slow 2
drop_sessions opsdeck-apply
on web1 systemctl restart ssh.service
goes_on cut 2
wait $waiting
same "$(cat "$tmp/rc")" 0 "the approval ($(cat "$tmp/said"))"

say "the host is killed in the middle of a step"
start_slow 3
on web1 systemctl poweroff --force --force 2>/dev/null || true
"$lab" down web1
"$lab" up web1
wait $waiting
holds "$(cat "$tmp/said")" "$id waiting .interrupted.*stopped in the middle of a step" "the answer"
refused 5 "approving it again" approve_reviewed "$id" 'web1 as myself'
refused 0 "resolving it" deck max proposal approve "$id" --keep -m "Looked: nothing is left."
proposal_is "$id" resolved || fail "$id is $(proposal_state "$id") after resolving"
ops_git grep -q . main -- "changes/*/$id.yml" || fail "no record of $id"
same "$(slow_log)" 3 "how often the step ran"

say "the unit restarts"
before=$(deck max proposal list --all --json)
on bastion systemctl restart opsdeck.service
until_true 20 "the server listens" server_answers
same "$(deck max proposal list --all --json)" "$before" "proposals after a restart"
same "$(on bastion systemctl show -p NRestarts --value opsdeck.service)" 0 "restarts by failure since"
sweep
holds "$(finding web1 sudoers)" '^ok' "web1 after a restart"
deck max server audit verify
say "faults: survived"
