#!/usr/bin/env bash
# Somebody left a file in web1's sudoers.d. It is removed by a proposal, and comes back
# with owner, mode and ACL when the change fails.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

stray=/etc/sudoers.d/aa-stray
leave_stray()
{
	on web1 sh -ec "echo 'luna ALL=(root) NOPASSWD: /usr/bin/id' >$stray
		chown luna:adm $stray; chmod 0440 $stray; setfacl -m u:luna:r $stray"
}
print_stray() { on web1 sh -c "stat -c '%U:%G %a %s' $stray && getfacl -p $stray && cat $stray" 2>&1 || true; }
nothing_left() { same "$(on web1 sh -c 'ls -A /etc/sudoers.d | grep -c "^[.]" || true')" 0 "files left behind"; }
remove_stray() # VERIFY
{
	as_user luna propose <<-END
		title: Remove a stray sudoers file
		reason: Nobody asked for it.
		runbook: sudoers
		steps:
		  - {file: $stray, host: web1, do: remove}
		verify:
		  - {$1, host: web1}
	END
}

all_hosts=(bastion web1) checks=(sudoers)
estate_make

say "a stray file is drift"
leave_stray
before=$(print_stray)
sweep
holds "$(finding web1 sudoers)" '^(drift|crit).*aa-stray' "web1 with a stray file"

say "a change that fails gives it back"
id=$(remove_stray 'command: [/usr/bin/false]')
review "$id"
text=$(deck max proposal review "$id" </dev/null)
holds "$text" "web1: file remove $stray" "the view"
holds "$text" '^-luna ALL' "the view"
said=$(approve_reviewed "$id" web1 2>&1) || true
proposal_is "$id" rolled-back || fail "$id is $(proposal_state "$id"): $said"
same "$(print_stray)" "$before" "the stray file after the rollback"
nothing_left

say "a change that works removes it"
id=$(remove_stray 'check: sudoers')
review "$id"
approve_reviewed "$id" web1 || fail "approve $id"
proposal_is "$id" committed || fail "$id is $(proposal_state "$id")"
holds "$(print_stray)" 'No such file' "the stray file"
nothing_left
holds "$(ops_git log -1 --format=%B main)" "^Proposal: $id\$" "the commit"
sweep
holds "$(finding web1 sudoers)" '^ok' "web1 afterwards"
say "done"
