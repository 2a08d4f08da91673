title: Proxmox replication
about: >
  The replication jobs of this node: failed runs with their errors, and jobs whose last sync is too old.
system: Proxmox VE
source: "pve-manager 9.2.11: PVE/API2/Replication.pm; pve-guest-common 6.0.2: src/PVE/ReplicationState.pm"
list: 2
applies: {tags: [proxmox-replication]}
every: 5m
detect: {paths: [/etc/pve/replication.cfg]}
params:
  replication_hours: {type: number, unit: hours, default: 24,
    help: "how long a sync may take, and how old it may be unless the job's schedule explains it"}
  replication_crit: {type: integer, unit: count, default: 3, help: critical from this many failures in a row}
commands:
  jobs:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/replication]
    sudo: true
    read: json
    timeout: 30s
facts: |
  {jobs: [.jobs.value[] | {name: .id, target, fails: .fail_count, error, last: .last_sync, next: .next_sync,
     running: (.pid != null), started: .last_try, disabled: (.disable == 1)}],
   limit: ($params.replication_hours * 3600), crit: $params.replication_crit}
  | .limit as $limit
  # The start of a run moves `next` ahead, but a late job stays late until the run has ended.
  | .jobs |= map(. as $job | .late = (.last > 0 and $now - .last > $limit and ($now - (.next // 0) > 3600
      or (.running and any($previous.jobs[]?; .late and .name == $job.name and .last == $job.last)))))
rules:
  - when: any(.jobs[]; .name == null)
    state: unknown
    say: '"the list of jobs cannot be understood"'
items: |
  . as $limits
  | [.jobs[] | {name} + if .disabled then ok("disabled")
     elif .fails >= $limits.crit then crit("failed \($limits.crit) times or more: \(.error)")
     elif .fails > 0 then warn("failed: \(.error)")
     elif .last == 0 and (.running | not) then warn("never synced")
     elif .late then warn("last sync more than \($limits.limit | age_text) ago")
     elif .running and $now - (.started // $now) > $limits.limit then
       warn("running for more than \($limits.limit | age_text)")
     elif .last == 0 then ok("first sync to \(.target) is running")
     else ok("to \(.target)") end]
# A node lists only the jobs of its own guests, so a standby node has none.
ok: >
  if .jobs == [] then "no guest is replicated from this node"
  else "\(.jobs | length | count_text("job"; "jobs")), none failed" end
metrics:
  - {name: failures, unit: count, value: .jobs | by_name(.fails)}
  - {name: age, unit: seconds, value: '[.jobs[] | select(.last > 0)] | by_name($now - .last)'}
valid_until: '[.limit + 1 + .jobs[].last] | next_time($now; 3600)'
