#!/bin/sh
# tests/each tells a test that passes from one that fails, crashes, hangs or is skipped.
set -eu
each=$(cd "$(dirname "$0")/.." && pwd)/each
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
unset TEST_RESULTS

# says STATUS TEST...: runs them and compares its exit status; what it printed is in $tmp/said.
says() {
	want=$1 status=0
	shift
	"$each" "$@" >"$tmp/said" 2>&1 || status=$?
	[ $status = "$want" ] || fail "exit status $status, not $want"
}
has() { grep -qxE -- "$1" "$tmp/said" || fail "no line '$1'"; }
fail() {
	echo "$*; it printed:"
	cat "$tmp/said"
	exit 1
}

says 0 true 'echo no network; exit 77'
has 'ok +[0-9.]+ s  true'
has 'skip +[0-9.]+ s  echo no network; exit 77: no network'
has '1 passed, 0 failed, 1 skipped'

# shellcheck disable=SC2016 # expanded by the test's shell
says 1 'echo why; exit 3' 'kill -SEGV $$' "$tmp/missing" true
has 'FAIL +[0-9.]+ s  echo why; exit 3: exit status 3'
has ' +why'
has 'FAIL .*: killed by SIGSEGV'
has "FAIL .*$tmp/missing: exit status 127"
[ "$(tail -n 1 "$tmp/said")" = '1 passed, 3 failed, 0 skipped' ] || fail "another last line"

says 1 -t 1 'sleep 600'
has 'FAIL +[0-9.]+ s  sleep 600: still running after 1 s'

# Each case of a .bats file counts, however its neighbours end.
sed 's/^case /@test /' >"$tmp/a.bats" <<END
load ${each%/*}/tools/case.sh
setup() { start_case; }
case "it waits in vain" { (while :; do sleep 1; done) & patience=0; wait_for false; }
case "a substitution fails" { x=\$(false; true); }
case "a variable is not set" { : "\$nothing"; }
case "it is skipped" { skip "no network"; }
case "it passes" { wait; }
END
says 1 "$tmp/a.bats"
has ' +a: it waits in vain: never true: false'
has 'skip +[0-9.]+ s  .*/a.bats: it is skipped: no network'
has 'ok +[0-9.]+ s  .*/a.bats: it passes'
has '1 passed, 3 failed, 1 skipped'

# shellcheck disable=SC2016 # code of the case
sed -i '3,$c @test "it hangs" { : "$(sleep 600 | cat)"; }' "$tmp/a.bats"
CASE_SECONDS=0.2 says 1 "$tmp/a.bats"
has ' +a: it hangs: still running at the time limit'

: >"$tmp/a.bats"
says 1 true "$tmp/a.bats"

# Without a single test nothing was shown to work.
says 1

# Several calls add up.
TEST_RESULTS=$tmp/results
export TEST_RESULTS
says 0 true
says 1 false
says 0 true
says 1 summary
has '2 passed, 1 failed, 0 skipped'
