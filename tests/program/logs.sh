#!/bin/sh
# The logs behind a finding, from the command line and in the cockpit.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

screen=$(pwd)/tests/screens/screen
export LC_ALL=C.UTF-8 OPSDECK_STATE="$tmp/state"
cp -r "$src/themes" "$tmp/data"
git init -q -b main "$tmp/ops"
cd "$tmp/ops"
mkdir -p checks/jobs
cp -r "$src/checks/reachable" checks
cat >checks/jobs/check.yml <<END
title: Jobs
about: Jobs that failed.
params: {jobs: {type: list, help: jobs with their own logs}}
applies: everywhere
commands:
  failed: {argv: [/bin/echo, db.timer], read: lines}
logs:
  own: {argv: [/bin/cat, "$tmp/{each}.out"], each: jobs}
  all: {argv: [/bin/cat, $tmp/journal], pick: ["{item}", "{stem}.service"]}
  other: {argv: [/bin/false], present: /nonexistent}
facts: .failed.value
items: '[(.[] | {name: .} + crit("failed")), {name: "ops/../private"} + ok("odd")]'
END
cat >fleet.yml <<END
estate: logs
hosts:
  a: {transport: local, params: {jobs: [web, gone]}}
END
git add -A && git commit -qm "an estate"
seq -f 'request %g.' 300 >"$tmp/web.out"
cat >"$tmp/journal" <<END
db.service: bad line 7
  in db.conf
mariadb.service: fine
  really
web: started
db.service: login with password=hunter2hunter2 $(printf '\033[2J')
END
"$opsdeck" sweep >/dev/null

step="without an item, the lines about what failed"
out=$("$opsdeck" logs a jobs)
has "$out" "| db.service: bad line 7"
has "$out" "in db.conf"
for other in mariadb really web false "$(printf '\033')"; do lacks "$(echo "$out" | sed 1d)" "$other"; done

step="secrets are not shown, and cannot be searched for"
lacks "$out" hunter2
has "$("$opsdeck" logs a jobs hunter2hunter2)" "no lines about it"

step="an item is taken from the first command that knows it"
out=$("$opsdeck" logs a jobs web)
has "$out" "earlier lines left out: 100"
has "$out" "request 300."
lacks "$out" "request 100."
lacks "$out" started
has "$("$opsdeck" logs a jobs gone)" "problem | "

step="an item that the host has not reported never reaches it"
echo classified >"$tmp/private.out"
lacks "$("$opsdeck" logs a jobs private)" classified

step="an operator gets the own log of an item that the host has reported"
echo "timer's own" >"$tmp/db.timer.out"
has "$("$opsdeck" logs a jobs db.timer)" "timer's own"

step="an agent does not"
lacks "$("$src/tests/tools/mcp-call" logs '{"host": "a", "check": "jobs", "item": "db.timer"}' "$opsdeck" mcp)" "timer's own"

step="a reported name cannot be a path"
lacks "$("$opsdeck" logs a jobs ops/../private)" classified
rm "$tmp/db.timer.out"

step=refusals
refused 4 "has no logs" "$opsdeck" logs a reachable
refused 4 "no host b" "$opsdeck" logs b jobs

step="the cockpit"
cat >"$tmp/script" <<END
wait-for operator
wait-for l logs
logs
wait-for Logs of jobs on a
wait-for bad line 7
END
"$screen" --script "$tmp/script" --size 120x24 --socket "$tmp/state/sock" "$tmp/state" || fail "the script"

step="logs with sudo get exact lines"
sed -i 's/each: jobs/&, sudo: true/' checks/jobs/check.yml
sed -i 's/transport: local/address: 127.0.0.1/' fleet.yml
has "$("$opsdeck" host sudoers --worktree a)" "NOPASSWD: /bin/cat $tmp/web.out"
sed -i 's/{stem}/{steam}/' checks/jobs/check.yml
refused 2 "{stem}" "$opsdeck" repo validate .
