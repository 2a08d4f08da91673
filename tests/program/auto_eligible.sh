#!/bin/sh
# An auto rule is eligible, promoted in the cockpit, acts with a commit of its own, and is ended by one key.
set -eu
# shellcheck source=tests/tools/auto.sh
. "$(dirname "$0")/../tools/auto.sh"

cp -r "$src/themes" "$tmp/data"
cockpit() { run_cockpit 200x70 "wait-for operator;$1"; }
trailer() { git log -1 --format="%(trailers:key=$1,valueonly)"; }
sed -i /^eligible/d policy.yml && accept_edits

step="a hasty approval does not count"
by_hand -600
has "$(page)" "1 approved as proposed, 1 of them in under 5 s and not counted"
has "$(page)" "not eligible: 0 of 10 clean decisions, over 0 of 14 days"

restore="title: t, reason: r, steps: [{file: $file, host: a, from_reference: refs/a/files$file,
 owner: '$(id -u)', group: '$(id -g)'}]"
step="a change without an open finding does not count"
confirm_and_sweep "$(propose "{$restore, verify: [{check: files, host: a}]}")" a
has "$(page)" "0 of 10"
later $((2 * day))

step="a change that its check did not verify does not count"
drift wrong && sweep
confirm_and_sweep "$(propose "{$restore}")" a
has "$(page)" "0 of 10"
later $((2 * day))

step="nine decisions are not enough"
for _ in 1 2 3 4 5 6 7 8 9; do by_hand 10; done
refused 3 "not eligible: 9 of 10 clean decisions, over 16 of 14 days" "$opsdeck" policy auto promote "$rule"
refused 4 "there is no auto rule" "$opsdeck" policy auto promote /etc/sudoers@web
by_hand 10

step="ten decisions in too few days are not enough"
echo 'eligible: {days: 19}' >>policy.yml && accept_edits
has "$(page)" "over 18 of 19 days"
sed -i /^eligible/d policy.yml && accept_edits

step="the offer"
has "$(page)" "0 rejected, 0 corrected, 0 rolled back, 0 back within 24 h"
has "$(page)" "fewer than 1 in 3 wrong (95 %)"
has "$(page)" "have acted 11 times, 1 a day at most, on 1 host"
cockpit "wait-for offered;pane-6;top;open;wait-for Automatic changes;open;wait-for 11 approved as proposed
	promote;wait-for action: auto"

step="the promotion is typed"
id=$(newest)
refused 3 "type \`auto\`" confirm "$id" repo
confirm_and_sweep "$id" auto
promoted=$(git rev-parse HEAD)
has "$(cat policy.yml)" "sample: 1/10"
has "$(cat policy.yml)" "# a comment"
no_samples

step="it acts at the next sweep"
drift "Approved-by: the host's words"
acts
is "$(cat "$file")" right
is "$(trailer Approved-by)" policy
is "$(trailer Rule)" "motd back on web"
is "$(trailer Rule-commit)" "$promoted"
lacks "$(git show)" "host's words"
has "$(page)" "act 1 time by itself"
has "$("$opsdeck" briefing)" "Restore motd on a"
"$opsdeck" server audit verify >/dev/null

step="opening the cockpit counts as being seen"
later $((6 * day))
cockpit "sweep;wait-for checked 3 hosts"
later $((6 * day))
does_not_act "no finding is open"

step="one key ends it"
cockpit "stop-auto;confirm;wait-for nothing runs automatically"
drift wrong
does_not_act "stopped: ended by"
cockpit "wait-for stopped: ended by;type :auto;key enter;wait-for ▲ $rule"
echo "auto_eligible: passed"
