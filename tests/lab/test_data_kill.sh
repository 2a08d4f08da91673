#!/usr/bin/env bash
# The server is killed at each stage of an upgrade that migrates its data and fails.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

fault_server()
{
	on bastion systemctl kill --kill-whom=main --signal=KILL opsdeck.service
	go_on
	until_true 30 "the server is back" server_answers
}

estate_make
keep_logins

at_each_stage server
say "done"
