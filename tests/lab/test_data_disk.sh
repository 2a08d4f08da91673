#!/usr/bin/env bash
# The disk fills up at each stage of an upgrade that migrates its data and fails.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

# The runner has reserves, but if the disk fills up again after it has used them, an operator must make room.
fault_disk()
{
	# shellcheck disable=SC2016 # the host's shell expands it
	on docker1 sh -c 'for top in /srv /var/lib; do cat /dev/zero >$top/filler; sync -f $top; cat /dev/zero >>$top/filler; done' 2>/dev/null || true
	go_on
	until_true 120 "the change ends on a full disk" change_has_ended
	on docker1 rm /srv/filler /var/lib/filler
	if ! proposal_is "$id" rolled-back; then
		[[ ${stage:?} = @(*restored|serving again):* ]] || fail "the reserves were not enough: $(cat "$tmp/said")"
		roll_back
	fi
}

estate_make
keep_logins

use_small_disks
say "without enough space, nothing is stopped"
before=$(started)
on docker1 fallocate -l 130M /srv/ledger/files/large
refuses 'cannot copy /srv/ledger/files .its disk has no room for a copy' "$bad" "$up"
same "$(started)" "$before" "the start of the container"
on docker1 rm /srv/ledger/files/large

at_each_stage disk
say "done"
