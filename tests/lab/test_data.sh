#!/usr/bin/env bash
# A rollback and a revert bring back the image and the data together.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

failed_log() { try_tool inspect '{"host": "docker1", "topic": "container-log", "name": "ledger-app-1.failed"}' >/dev/null; }
settings='file: /srv/ledger/files/settings, content: new'
# The many stops of the project must not pass for a restart loop.
checks+=(containers)
host_keys() { [ "$1" != docker1 ] || echo 'tags: [compose, containers], watch: [/srv/ledger/compose.yaml]'; }

estate_make
keep_logins

say "an upgrade migrates its data and fails"
change rolled-back "$bad" "$settings" "$up"
for line in 'copied before .*: ledger_data' 'copied before .*: /srv/ledger/files' 'NOT COPIED.*: /mnt/movies .media' \
	'not copied: /etc/hostname .read-only' 'takes 1 MiB of' downtime; do
	holds "$view" "$line" "the review"
done
serves_all "after a failed upgrade"
same "$(rows_aside) $(on docker1 cat /srv/ledger/files/settings)" 'late late old' "the newer rows, and the settings"
holds "$said" 'version 3 starts' "the log for the operator"
lacks "$said" treasure "the log for the operator"
lacks "$(deck vera proposal show "$id"; ops_git show main)" 'version 3 starts' "the log for a viewer"
failed_log || fail "$said"
holds "$said" 'version 3 starts' "the log for the agent"
lacks "$said" treasure "the log for the agent"

say "the verification of one service fails"
change fails "$good" "$up, services: app"
holds "$said" 'version 2 starts' "the log"
serves_all "after a failed verification"

say "a revert can go back to the data of that day"
change committed "$good" "$settings" "$up"
in_app 'echo later >>/www/volume/table; echo later >>/www/directory/table'
upgrade=$id
change fails "$(edit ledger:2 ledger:1)" "$up, data: $(data_sets copy)"
holds "$view" "DATA GOES BACK TO $(date -u +%Y-)" "the review"
holds "$(in_app 'wget -qO- 127.0.0.1/volume/table')" later "the rows after a failed revert"
id=$upgrade
revert 'data: old'
serves_all "after the revert"
same "$(rows_aside) $(on docker1 cat /srv/ledger/files/settings)" 'later later old' "the newer rows, and the reverted settings"

say "copies are listed and expire, and other data goes only by an approval"
sweep
holds "$(deck max status docker1 saved-data --json)" "copy from before $upgrade" "the list"
aside=$(data_sets aside) copy=$(data_sets copy)
on docker1 find /var/lib/opsdeck-data/index -exec touch -d '15 days ago' {} +
sweep
until_true 20 "the copy expires" has_no_copy
refuses 'copies expire' "$up, data: $copy"
same "$(data_sets aside)" "$aside" "the data that was set aside, after the expiry"
refuses 'for this project' "compose: /srv/other, do: discard, data: ${aside##*$'\n'}"
change committed "compose: /srv/ledger, do: discard, data: ${aside##*$'\n'}"
lacks "$(on docker1 find /var/lib/opsdeck-data)" "$copy|${aside##*$'\n'}" "the directory"

say "by default a revert keeps today's data, and the old data can still be chosen afterwards"
change committed "$good" "$up"
upgrade=$id
in_app 'echo today >>/www/volume/table; echo today >>/www/directory/table'
revert
holds "$view" "keeps today's data" "the review"
# shellcheck disable=SC2016 # code for the container
same "$(in_app 'echo "$VERSION"; busybox tail -qn 1 /www/volume/table /www/directory/table' | xargs)" '1 today today' "the version and the newest rows"
id=$upgrade
revert 'only: ledger, data: old'
serves_all "with the old data"
same "$(rows_aside)" 'today today' "the rows that were set aside"
say "done"
