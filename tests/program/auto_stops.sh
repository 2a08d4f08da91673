#!/bin/sh
# Each stop ends an automatic rule, by name and for good.
set -eu
# shellcheck source=tests/tools/auto.sh
. "$(dirname "$0")/../tools/auto.sh"

start_rule && keep

from_kept "a failed verification"
drift wrong && echo fails >"$tmp/flag"
acts
is "$(cat "$file")" wrong
stopped "failed: $id on a"

from_kept "the finding comes back"
drift wrong && acts
later $((day - 3600))
drift wrong
stopped "back within 24 h: $id on a"
step="a stopped rule asks a person, once"
is "$("$opsdeck" proposal list | grep -cF '(opsdeck)')" 1
"$opsdeck" proposal reject "$(newest)" -m no >/dev/null
sweep
lacks "$("$opsdeck" proposal list)" waiting

for budget in 'host: 1/5d, all: 9/1d' 'host: 9/1d, all: 1/5d'; do
	from_kept "the budget"
	sed -i "s|budget: .*|budget: {$budget}|" policy.yml && accept_edits
	drift wrong && acts
	later $((2 * day))
	drift wrong
	stopped "budget used up: 1 in 5d"
done

from_kept "too many hosts are broken"
echo crit >"$tmp/flag"
stopped "too much is broken: 3 of 3"

from_kept "the cluster is weak"
echo weak >"$tmp/flag"
stopped "too much is broken: the cluster cannot lose another member"

from_kept "no operator is seen"
later $((7 * day))
stopped "no operator seen for 7 days"

from_kept "a person reverts it"
drift wrong && acts
confirm_and_sweep "$(propose "{revert: $id}")" a
has "$(page)" "stopped: reference changed"

from_kept "the agent is not separated"
echo '{title: t, reason: r, steps: [{reference: README.md, content: x}]}' | "$opsdeck" proposal new --agent luna - >/dev/null
stopped "agent not separated"
step="no rule starts meanwhile"
refused 3 "agent not separated" "$opsdeck" policy auto add web "$file"
echo "auto_stops: passed"
