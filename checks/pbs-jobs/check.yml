title: Backup server jobs
about: >
  The garbage collection, verification, prune and sync jobs of a Proxmox Backup Server: failed runs, warnings, jobs that
  never ran or not for a long time, and bad chunks. Without garbage collection the datastore fills up; without
  verification nobody knows whether backups can be restored.
system: Proxmox Backup Server
source: "proxmox-backup 3.2.4 and 4.2.3 (loong64 port): src/api2/admin, src/server/jobstate.rs, debian/*.install"
list: 2
applies: {tags: [pbs]}
every: 15m
view: backups
detect: {paths: [/usr/sbin/proxmox-backup-manager]}
params:
  pbs_job_days: {type: number, unit: days, default: 60, metric: last_run, help: warn after this long without a run}
  pbs_not_verified: {type: list, help: datastores that need no verification job}
commands:
  gc:
    argv: [/usr/sbin/proxmox-backup-manager, garbage-collection, list, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  verify:
    argv: [/usr/sbin/proxmox-backup-debug, api, get, /admin/verify, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  prune:
    argv: [/usr/sbin/proxmox-backup-debug, api, get, /admin/prune, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  sync:
    argv: [/usr/sbin/proxmox-backup-debug, api, get, /admin/sync, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  push:
    argv: [/usr/sbin/proxmox-backup-debug, api, get, /admin/sync, --sync-direction, push, --output-format, json]
    sudo: true
    optional: true # versions without push jobs refuse the option
    read: {type: json, noise: true}
    timeout: 30s
logs: journal proxmox-backup proxmox-backup-proxy
facts: |
  # "UPID:NODE:PID:PSTART:TASK:STARTTIME:...", in hexadecimal
  def start_time: reduce (split(":")[5] // "" | ascii_upcase | explode[]) as $c (0;
    . * 16 + $c - (if $c > 57 then 55 else 48 end));
  # A running job has a task but no result. Garbage collection names the task of its last complete run instead.
  def jobs($command; $kind): .[$command].value[]?
    | {kind: $command, name: "\($kind) \(.id // .store)", id: (.id // .store), store, schedule, off: (.disable == true),
       result: .["last-run-state"], ended: .["last-run-endtime"], bad_chunks: .["still-bad"],
       pending: .["pending-bytes"], due: .["next-run"],
       started: (if .["last-run-state"] then null else (.["last-run-upid"] // .upid | values | start_time) // null end)};
  {read: map_values(.status == "ran"), limit: ($params.pbs_job_days * 86400),
   push_failed: (.push | (.status | one_of(["failed", "sudo"])) and (.stderr | contains("parameter verification") | not)),
   jobs: [jobs("gc"; "garbage collection"), jobs("verify"; "verify"), jobs("prune"; "prune"), jobs("sync"; "sync"),
     jobs("push"; "push")]}
  # The last result holds until the new run has ended.
  | .jobs |= map(.name as $name
      | if .started then . + ([$previous.jobs[]? | select(.name == $name)][0] | {result, ended}) else . end)
  | .unverified = [.jobs[] | select(.kind == "gc") | .store] - ($params.pbs_not_verified | list | map(tostring))
      - [.jobs[] | select(.kind == "verify" and (.off | not)) | .store]
rules:
  - when: .read.verify and .unverified != []
    state: warn
    say: '"no verification job for \(.unverified | join(", ")): nothing checks that backups can be read"'
  - when: .read.gc and all(.jobs[]; .kind != "gc")
    state: crit
    say: '"the server has no datastore that it can open"'
  - when: .read.sync and .push_failed
    state: unknown
    say: '"cannot list the sync jobs that push"'
items: |
  # How long a job may run. Verification reads all data, and a job that runs seldom has more to do. For garbage collection,
  # only the start of the last complete run is known.
  def longest_run($limit):
    if .kind == "gc" then $limit
    elif .schedule // "" | test("^(hourly|daily|[0-9*/:,. ]+)$") | not then 7 * 86400
    elif .kind == "verify" then 3 * 86400
    else 2 * 86400 end;
  .limit as $limit
  | [.jobs[] | {name, by: "pbs", last: (.ended // if .result or .started then null else "never" end)}
     + (if .kind == "verify" then {tested: (.ended // "never")} else {} end)
     + if .off then ok("disabled")
     elif .bad_chunks > 0 then
       crit("\(.bad_chunks | count_text("chunk is"; "chunks are")) bad: backups that use them are damaged")
     elif .result // "OK" | . == "OK" or startswith("WARNINGS") or startswith("unknown") | not then
       crit("last run failed: \(.result)")
     elif .started != null and $now - .started > longest_run($limit) then
       warn("running, and no run has finished since \(.started | todate[0:10])")
     elif .started != null and (.result // "OK") == "OK" and $now - (.ended // $now) <= $limit then ok("running")
     elif .result == null and .kind == "gc" and .schedule == null then warn("never run, and has no schedule")
     elif .result == null then warn("never run")
     elif .result == "OK" and $now - .ended > $limit then warn("last run \(.ended | todate[0:10])")
     elif .result == "OK" and $now - (.due // $now) > 86400 then warn("was due \(.due | todate[0:10]) and has not run")
     elif .result == "OK" then ok("last run OK")
     elif .result | startswith("WARNINGS") then warn("last run ended with warnings")
     else unknown("result of the last run unknown") end]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: tested, unit: time, position: 25, help: when the backups were last tested}
ok: >
  [.jobs[] | select(.off | not)] | (map(select(.started)) | length) as $running
  | (length | count_text("job"; "jobs"))
    + if $running == 0 then ", last run of each OK" else ", \($running) running, none failed" end
metrics:
  - {name: last_run, unit: seconds, value: '[.jobs[] | .name = "\(.kind) \(.id)"] | by_name($now - .ended)'}
  - {name: pending, unit: bytes, value: '[.jobs[] | .name = .id] | by_name(.pending)'}
valid_until: '[.limit + 1 + .jobs[].ended] | next_time($now; 3600)'
