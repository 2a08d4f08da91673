title: Proxmox backup jobs
about: >
  The cluster's vzdump jobs, and guests that no job backs up. It finds disabled jobs and a stopped scheduler; whether a
  run succeeded is seen by the checks proxmox-tasks and vzdump. Once a day, it restores a guest's configuration from each
  Proxmox Backup Server storage, which shows that the node has the right key.
system: Proxmox VE
source: "pve-manager 9.2.11: PVE/API2/Backup.pm, PVE/API2/Cluster/BackupInfo.pm; pve-storage 9.1.7: src/PVE/Storage/PBSPlugin.pm"
list: 2
applies: {tags: [proxmox]}
every: 15m
view: backups
detect: {paths: [/usr/bin/pvesh]}
params:
  proxmox_jobs_off: {type: list, help: jobs that may be disabled}
  proxmox_not_backed_up: {type: list, help: ids of guests that need no backup}
  proxmox_storage_ignore: {type: list, help: "storages or datastores to leave out, such as removable ones"}
commands:
  jobs:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /cluster/backup]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  uncovered:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /cluster/backup-info/not-backed-up]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
  members:
    argv: [/usr/bin/cat, /etc/pve/.members]
    sudo: true
    present: /etc/pve/.members
    optional: true
    read: json
  places:
    argv: [/usr/bin/cat, /etc/pve/.vmlist]
    sudo: true
    present: /etc/pve/.vmlist
    optional: true
    read: json
  # A job's `next-run` is computed from the current time, so it never shows a missed run.
  scheduler:
    argv: [/usr/bin/systemctl, is-active, pvescheduler.service]
    present: /usr/bin/pvescheduler
    exits: [0, 3]
    read: lines
  restores:
    argv: [/usr/local/lib/opsdeck/opsdeck-pbs-test]
    sudo: true
    present: /usr/local/lib/opsdeck/opsdeck-pbs-test
    read: {type: table, columns: [storage, since, tried, tested, failures, outcome, volume], empty: true}
facts: |
  # The columns are explained in src/host/opsdeck-pbs-test.sh.
  def restores: .restores.value[]? | select(.outcome != "unused" and (.storage | one_of($params.proxmox_storage_ignore) | not))
    | . + ({since, tried, tested, failures} | with_entries({key, value: (.value | num)}));
  def ids: [. // "" | tostring | scan("[0-9]+")];
  # The members of a pool are not known here.
  def may_include($id): .pool != null or (.vmid | ids | holds($id)) or (.all == 1 and (.exclude | ids | holds($id) | not));
  # Each warning is reported once: that of a guest by its node, and that of a job by the first node. This
  # relies only on the other nodes that are online, and are hosts under their own names.
  [.members.value | select(.nodename == $params.name) | .nodelist // {} | to_entries[] | select(.value.online == 1) | .key
   | select(. != $params.name and one_of($params.opsdeck_hosts))] as $peers
  | .places.value.ids as $places
  | [.jobs.value[]? | select(.enabled != 0)] as $on
  # Proxmox counts the guests of a disabled job as backed up.
  | [.jobs.value[]? | select(.enabled == 0 and .pool == null)] as $off
  | [[.jobs.value[]? | .vmid, .exclude | ids[]] | unique[] | . as $id
     | select(any($off[]; may_include($id)) and (any($on[]; may_include($id)) | not)) | {vmid: .}] as $dropped
  | {read: (.jobs.status == "ran"), scheduler: .scheduler.value[0], restores: [restores],
   first_node: ($peers | map(select(. < $params.name)) | min), has_peers: ($peers != []),
   jobs: [.jobs.value[]? | {name: .id, on: (.enabled != 0), schedule, storage}
     | .may_be_off = (.name | one_of($params.proxmox_jobs_off))],
   uncovered: [.uncovered.value + $dropped | unique_by(.vmid | tonumber)[] | {id: (.vmid | tostring), name}
     | select($places[.id].node | IN($peers[]) | not)
     | select(.id | one_of($params.proxmox_not_backed_up | list | map(tostring)) | not)]}
rules:
  - when: any(.jobs[]; .name == null)
    state: unknown
    say: '"the list of jobs cannot be understood"'
  - when: .scheduler | one_of(["inactive", "failed"])
    state: crit
    say: '"pvescheduler is not running, so no job starts on this node"'
  - when: .read and all(.jobs[]; .on | not)
    state: crit
    say: '"no backup job is enabled"'
  - when: .uncovered != []
    state: warn
    say: >
      "no job backs up " + (.uncovered[:8] | map(.id + if .name == null then "" else " (\(.name))" end) | join(", "))
      + if (.uncovered | length) > 8 then " and \((.uncovered | length) - 8) more" else "" end
items: |
  # A server that does not answer is reported by the check proxmox-storage, and may be switched off for most of the day.
  def judge_restore: ([.tested, .since] | max) as $last
    | if .volume == null or .tried == null or $last == null then unknown("the result of its test cannot be read")
      elif .outcome == "key" then crit("the encryption key is missing or wrong, so \(.volume) cannot be restored")
      elif .failures >= 2 then crit("a restore fails: run pvesm extractconfig \(.volume)")
      elif .outcome == "passed" then ok("restored the configuration from \(.volume)")
      elif .tried - $last > 7 * 86400 then warn("no test has finished since \($last | todate[:10]): run pvesm list \(.storage)")
      else ok("the test is running, or will be repeated") end;
  [select(.first_node == null) | .jobs[] | {name, id: "job/\(.name)"} + if .on then ok("\(.schedule) to \(.storage)")
     elif .may_be_off then ok("disabled, as allowed")
     else warn("disabled") end]
  + [.restores[] | {name: "storage \(.storage)", by: "PBS test", tested: (if .tested > 0 then .tested else "never" end)} + judge_restore]
  # A finding holds 500 items. The rule counts all guests.
  + [.uncovered[:400][] | {name: "guest \(.id)", id: "guest/\(.id)", guest: .name, by: "no job", backup: "no job"}
     + warn("no job backs it up") + {in_summary: true}]
columns:
  - {name: guest, position: 5, help: the name of the guest}
  - {name: by, position: 35, help: what makes the backups}
  - {name: tested, unit: time, position: 32, help: when the backups were last tested}
  - {name: backup, unit: time, view: guests, position: 60, help: when the newest backup of the guest was made}
steps:
  - {guest: "{item}", do: schedule}
  - {guest: "{item}", do: backup}
ok: >
  "\([.jobs[] | select(.on)] | length | count_text("job"; "jobs")) enabled, "
  + if all(.jobs[]; .on) then "every guest \(if .has_peers then "of this node " else "" end)has one"
    elif .first_node then "\(.first_node) reports on the others"
    else "\([.jobs[] | select(.on | not)] | length) disabled as allowed" end
metrics:
  - {name: jobs, unit: count, value: '[.jobs[] | select(.on)] | length'}
  - {name: uncovered, unit: count, value: .uncovered | length}
