# shellcheck shell=bash
# What the tests of step types share. Sourced in place of common.sh. A STEP is the inside of a YAML map.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

host=web1

# host_keys HOST: more of its entry in fleet.yml. A test may replace it.
host_keys() { :; }
fleet_yml()
{
	local h
	printf 'estate: lab\nsweep: {every: 10m}\nhosts:\n'
	for h in "${all_hosts[@]}"; do printf '  %s: {address: %s, %s}\n' "$h" "$("$lab" addr "$h")" "$(host_keys "$h")"; done
}

propose_steps() # STEP...
{
	local steps
	steps=$(printf "{host: $host, %s}, " "$@")
	id=$(propose "{title: t, reason: r, runbook: units, steps: [$steps], ${verify-}}")
}
# shellcheck disable=SC2120 # the argument is optional
revert() # ['data: old']
{
	id=$(propose "{revert: $id, ${1-}}")
	review "$id"
	said=$(approve_reviewed "$id" "$host" 2>&1) || fail "revert: $said"
	same "$(proposal_state "$id")" committed "the revert ($said)"
}
# refuses PATTERN STEP...: the review does, with this reason.
refuses()
{
	propose_steps "${@:2}"
	said=$(deck max proposal review "$id" 2>&1 </dev/null) && fail "a review of ${*:2}: no refusal with /$1/: $said"
	holds "$said" "$1" "the refusal"
	deck max proposal withdraw "$id" -m no >/dev/null
}
no_drift()
{
	sweep
	lacks "$(deck max status --all)" ' drift ' "after $1"
}

# change STATE STEP...: approve the steps for $host. With "fails", the verification does, and they are rolled back.
change()
{
	local state=$1 verify=
	[ "$1" != fails ] || state=rolled-back verify="verify: [{command: [/bin/false], host: $host}]"
	shift
	propose_steps "$@"
	review "$id"
	said=$(approve_reviewed "$id" "$host" 2>&1) || true
	same "$(proposal_state "$id")" "$state" "$* ($said)"
}
# back_and_forth PRINT STEP...: a rollback leaves what PRINT prints as it was, and so does a revert. The steps change it.
back_and_forth()
{
	local before
	before=$($1)
	say "${*:2}"
	change fails "${@:2}"
	same "$($1)" "$before" "after the rollback"
	change committed "${@:2}"
	[ "$($1)" != "$before" ] || fail "nothing has changed: $before"
	revert
	same "$($1)" "$before" "after the revert"
	change committed "${@:2}"
}
