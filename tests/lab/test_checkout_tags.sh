#!/usr/bin/env bash
# Ten projects in one git checkout get their new tags where these are written, and the edits are committed there.
# shellcheck source=tests/lab/checkout.sh
. "$(dirname -- "$0")/checkout.sh" "$@"

enrol_as_offered
set_param image_wait_days 0
on_docker 'publish_all 1.0.1'
find_image_updates
deck max get updates

say "one approval updates them all"
first=$(image_proposal 'tracked: ')
approve_updates 10
same "$(on_docker versions)" '11 1.0.1 1 store' "the versions"
is_left_alone "the updates"
lacks "$(deck max status)" 'git-behind' "the problems"
log=$(on_docker "git_there log --format='%an, %cn: %s' origin/main..")
same "$(wc -l <<<"$log")" 9 "the commits that are not pushed ($log)"
holds "$log" 'opsdeck, Max: photos: server 1.0.0 to 1.0.1, worker 1.0.0 to 1.0.1' "the commits"
same "$(on_docker "git_there diff --shortstat origin/main HEAD")" ' 9 files changed, 10 insertions(+), 10 deletions(-)' "the edits"
same "$(on docker1 stat -c '%U %a' "$top"/ignored/.env)" 'max 600' "the ignored file"
lacks "$(ops_git log -p main; on_docker 'git_there log -p')" hunter-in-env "the histories"

say "a revert is committed too"
id=$first
id=$(propose "{revert: $id}")
review "$id"
holds "$view" "after the verification, .env is committed in $top, and not pushed" "the review"
said=$(approve_reviewed "$id" 'docker1 as myself' 2>&1) || fail "$said"
holds "$said" "committed tracked/.env as [0-9a-f]+ in $top" "the outcome"
same "$(on_docker 'git_there show HEAD:tracked/.env')" 'TAG="1.0.0" # the version' "the file"
same "$(on_docker 'page 8102')" 1.0.0 "the reverted application"

update() { echo "compose: $top/$1, do: update, in: $2, stays: 1s, from: '$registry/$1:$3', to: '$registry/$1:$4@$(digest_of "$1:$4")'"; }

say "a failed update is not committed"
on_docker 'publish left:1.0.2 two'
before=$(on_docker 'git_there rev-parse HEAD')
verify="verify: [{command: [/bin/false], host: docker1}]" propose_steps "$(update left "$top"/.env 1.0.1 1.0.2)"
approve "$id" 'docker1 as myself' >/dev/null 2>&1 || true
same "$(proposal_state "$id") $(on_docker 'git_there rev-parse HEAD')" "rolled-back $before" "the state and the last commit"
same "$(on_docker 'page 8109')" 1.0.1 "the application that was rolled back"

say "only its own commits are pushed"
with_permit "$(update left "$top"/.env 1.0.1 1.0.2), push: 'yes'"
same "$(on_docker 'git_there rev-list --count origin/main..')" 0 "the commits that are not pushed ($said)"
on_docker 'git_there commit -q --allow-empty --only -m "Not for others yet"'
with_permit "$(update left "$top"/.env 1.0.2 1.0.1), push: 'yes'"
holds "$(deck max proposal show "$id")" 'NOT PUSHED, since the branch has other commits' "the outcome"
same "$(on_docker 'git_there rev-list --count origin/main..')" 2 "the commits that are not pushed"
is_left_alone "a revert, a rollback and a push"

say "a file with other changes is updated, and stays uncommitted"
on_docker "echo '# to do' >>$top/tracked/.env"
with_permit "$(update tracked .env 1.0.0 1.0.1)"
holds "$view" 'not committed, since the file has other changes' "the review"
holds "$(on_docker uncommitted)" ' M tracked/.env' "the uncommitted work"

say "a variable of two images moves both or none"
refuses 'would also change .*photos/worker' "$(update photos/server .env 1.0.1 1.0.0 | sed 's|photos/server,|photos,|')"
say "done"
