#!/usr/bin/env bash
# The host crashes at each stage of an upgrade that migrates its data and fails, and in a revert.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

fault_crash()
{
	on docker1 systemctl poweroff --force --force 2>/dev/null || true
	boot docker1
}

estate_make
keep_logins

say "a crash at each stage"
at_each_stage crash

say "a crash in the middle of going back to a copy"
change committed "$good" "$up"
start_until 'mv -T*/ledger_data/_data' "$(edit ledger:2 ledger:1)" "$up, data: $(data_sets copy)"
fault_crash
ends rolled-back
same "$(in_app 'wget -qO- 127.0.0.1/volume/table 127.0.0.1/directory/table' | grep -c .)" $((2 * rows + 2)) "the rows of version 2"
say "done"
