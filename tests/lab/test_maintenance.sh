#!/usr/bin/env bash
# A week's updates are approved once, run at night, and are reported in one message.
# shellcheck source=tests/lab/maintenance.sh
. "$(dirname -- "$0")/maintenance.sh" "$@"

make_week
holds "$(deck max get updates --csv)" 'db/postgres.*17.*a database needs a migration' "the table"

say "the approval"
set_local_time 01:58
until_true 60 "the server" server_answers
approve_the_week
say "$said"
say "the operator has read $(wc -l <<<"$said") lines"
(($(wc -l <<<"$said") <= 80)) || fail "that is more than 80"
before=$(messages | wc -l)

say "the night"
watch_the_night
until_true 1800 "the end of all changes" has_proposals 0 'queued|running'
proposals
check_the_services
for host in "${all_hosts[@]}"; do same "$(upgrades_on "$host")" 1 "the upgrades of $host"; done
same "$(count_proposals 'done \(committed\)')" 10 "the committed changes"
same "$(ops_git log | grep -c '^ *The weekly updates')" 11 "the commits with the reason"
holds "$(ops_git log -1)" 'Host: bastion' "the last commit"

say "the morning"
set_local_time 07:30
until_true 120 "the briefing" was_sent 'Ran unattended'
sweep
lacks "$(deck max status --all)" '\bdrift\b' "the findings"
said=$(messages | tail -n +$((before + 1)))
same "$(wc -l <<<"$said")" 1 "the messages ($said)"
said=$(json "d['text']" <<<"$said")
say "$said"
holds "$said" 'without the bad version' "the message"
holds "$(deck max briefing)" '^Briefing.*1 change failed' "the title"
holds "$said" 'Ran unattended \(11\)' "the message"
holds "$(grep -A 1 'rolled back.*ledger' <<<"$said")" 'note.*healthy' "the reason for the rollback"
say "done"
