#!/usr/bin/env bash
# The link is cut at each stage of an upgrade that migrates its data and fails.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

job_has_ended() { on docker1 sh -c "grep -q ^end /var/lib/opsdeck-host/jobs/$id-*/log"; }
fault_link()
{
	on docker1 ip route add blackhole "$("$lab" addr bastion)"
	go_on
	until_true 60 "the host rolls back alone" job_has_ended
	serves_all "while the link is cut"
	on docker1 ip route del blackhole "$("$lab" addr bastion)"
}

estate_make
keep_logins

say "the host's timer rolls back an upgrade that has worked"
start_until 'mv */touched' "$good" "$up"
fault_link
ends rolled-back
same "$(rows_aside)" 'late late' "the newer rows"

at_each_stage link
say "done"
