#!/bin/sh
# A check that is turned off while it runs leaves no finding.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

git init -q -b main "$tmp/ops"
cd "$tmp/ops"
mkdir -p checks/slow
cp -r "$src/checks/reachable" checks
mkfifo "$tmp/pipe"
cat >checks/slow/check.yml <<END
title: Slow
about: It waits for the test.
applies: {tags: [slow]}
commands: {wait: {argv: [/bin/cat, $tmp/pipe], read: lines, timeout: 60s}}
facts: .wait.value
rules: [{when: "true", state: crit, say: ".[0]"}]
END
printf 'estate: off\nsweep: {every: 1d, deadline: 2m}\nhosts: {a: {transport: local, tags: [slow]}}\n' >fleet.yml
git add -A && git commit -qm "an estate"

step="its late result is dropped"
"$opsdeck" sweep >/dev/null &
exec 3>"$tmp/pipe" # returns once the check runs
sed -i 's/tags: \[slow]/&, without: [slow]/' fleet.yml
commit_and_accept 3>&-
echo "too late" >&3
exec 3>&-
wait $!
sweep
lacks "$("$opsdeck" status --all)" slow
