#!/usr/bin/env bash
# One real change: somebody adds a line to web1's sudoers. The agent proposes to remove it, and only
# the operator can approve that, in the cockpit at 80x24.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

luna_file() { on web1 sh -c 'stat -c "%U:%G %a" /etc/sudoers.d/luna; cat /etc/sudoers.d/luna'; }

all_hosts=(bastion web1) checks=(sudoers)
estate_make
before=$(luna_file)
tip=$(ops_git rev-parse main)

say "a line added by hand: the next sweep finds it"
break_it sudoers
sweep
holds "$(finding web1 sudoers)" '^drift' "web1 after a line was added"
diff=$(deck max diff web1 sudoers)
holds "$diff" '^\+ \| luna ALL=\(root\) NOPASSWD: /bin/bash' "the diff"
same "$(grep -c '^[-+] |' <<<"$diff")" 1 "changed lines in the diff ($diff)"

say "the cockpit, by max"
screen_open max max
screen_wait '2 Drift.*1'
screen_wait 'web1.*sudoers'
keys 2 Enter
screen_wait 'sudoers'
keys d
screen_wait '\+ luna ALL=\(root\) NOPASSWD: /bin/bash'
keys r
screen_wait 'runbook +sudoers'
screen_wait 'What it means'
screen_print
keys Escape
screen_wait '\+ luna ALL=\(root\)'

say "luna proposes, and it appears by itself"
keys Escape
keys Escape
screen_wait '6 Proposals'
id=$(as_user luna propose <<-'END'
	title: Put luna's sudoers back
	reason: A line that nobody asked for lets luna run a root shell.
	runbook: sudoers
	steps:
	  - {file: /etc/sudoers.d/luna, host: web1, from_reference: refs/web1/sudoers/etc/sudoers.d/luna, owner: root, group: root, mode: "0440"}
	verify:
	  - {check: sudoers, host: web1}
END
)
screen_wait "$id.*luna|luna.*$id|Put luna"
screen_print

say "nobody else can approve it"
review "$id"
refused 3 "vera approves" as_user vera approve_reviewed "$id" web1
refused 3 "luna approves" as_user luna approve_reviewed "$id" web1
proposal_is "$id" proposed || fail "$id is $(proposal_state "$id") after refused approvals"
store_says() { on bastion sqlite3 -readonly /var/lib/opsdeck/state/store.db "$1"; }
same "$(store_says "select group_concat(who || ' ' || role) from (select * from audit
	where request = 'approve' and subject = '$id' and allowed = 0 order by seq)")" \
	"vera viewer,luna agent" "refused approvals in the audit"

say "the operator approves it in the cockpit"
keys 6 Enter
screen_wait "$id.*Put luna's sudoers back"
screen_wait 'plan [0-9a-f]{8}'
screen_read
screen_print
keys r
screen_wait 'next step'
keys Tab
screen_wait '▸ +last -w' # a block that belongs to no step
keys Tab
screen_wait 'x tick'
keys x
screen_wait '1 step ticked'
keys q A
screen_wait 'Why, in your own words'
screen_wait '− luna ALL=\(root\) NOPASSWD: /bin/bash'
# Keys typed too early are dropped: wait for the prompt.
screen_wait 'Type "web1" to approve plan [0-9a-f]{8}'
type_text ' Seen by max.'
screen_wait 'Seen by max[.]'
keys Tab
screen_wait 'type the name exactly'
keys Enter
screen_wait 'Enter does not approve'
keys C-y
screen_wait 'not approved'
proposal_is "$id" proposed || fail "$id was approved without the host's name"
type_text web1
screen_wait 'web1" to approve plan.*web1'
screen_print
keys C-y
screen_wait 'committed' 30
screen_print
keys Escape
screen_wait '6 Proposals'
screen_close

say "on the host"
same "$(luna_file)" "$before" "web1's /etc/sudoers.d/luna"
on web1 sh -c 'cat /etc/sudoers.d/luna' >"$tmp/live"
ops_git cat-file blob main:refs/web1/sudoers/etc/sudoers.d/luna >"$tmp/reference"
cmp "$tmp/live" "$tmp/reference" || fail "web1's file is not the reference, byte for byte"
same "$(on web1 sh -c 'ls -A /etc/sudoers.d | grep -c "^[.]" || true')" 0 "files left behind"
sweep
holds "$(finding web1 sudoers)" '^ok' "web1 afterwards"

say "in git"
ops_git log -1 --format='%an%n%cn%n%B' main >"$tmp/commit"
cat "$tmp/commit"
for line in '^Max$' "^Put luna's sudoers back$|: Put luna's sudoers back$" 'Seen by max' \
	"^Proposal: $id$" '^Plan: [0-9a-f]{64}$' '^Proposed-by: luna' '^Approved-by: max' \
	'^Host: web1$' '^Runbook: sudoers' '^Runbook-step: 1[.] ' '^Verified: ' '^Audit: [0-9a-f]+'; do
	grep -Eq "$line" "$tmp/commit" || fail "no /$line/ in the commit"
done
same "$(ops_git rev-parse main~1)" "$tip" "the commit's parent"
year=$(ops_git ls-tree -d --name-only main:changes)
same "$(ops_git diff --name-only main~1 main)" "changes/$year/$id.yml" \
	"what the commit changes"
record=$(ops_git show "main:changes/$year/$id.yml")
holds "$record" 'NOPASSWD|luna' "the record"
holds "$record" 'Seen by max' "the record's reason"
deck max server audit verify || fail "audit verify"
deck max proposal list --all

say "a viewer's cockpit"
screen_open vera vera
screen_wait 'READ-ONLY'
keys 6
screen_wait '6 Proposals'
id2=$(as_user luna propose <<-'END'
	title: Reload nginx
	reason: To see that a viewer cannot.
	runbook: units
	steps:
	  - {unit: nginx.service, do: reload, host: web1}
END
)
screen_wait "Reload nginx"
keys g Enter
screen_wait "$id2.*Reload nginx"
keys A
keys C-y
screen_print
screen_lacks 'Why, in your own words'
proposal_is "$id2" proposed || fail "$id2 moved by a viewer's keys"
type_text ":timeline /$(ops_git rev-parse --short=7 main)"
keys Enter Enter w
screen_wait "Proposal: $id"
screen_wait 'around each change'
keys n
screen_wait "changes/$year/$id.yml"
keys C-q
screen_close
say "done: $id"
