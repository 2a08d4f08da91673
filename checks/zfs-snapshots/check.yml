title: ZFS snapshots
system: ZFS
list: 1
about: >
  How old the newest snapshot of each dataset is, for datasets that have any and for those that must have one.
applies: {tags: [zfs-snapshots]}
every: 15m
view: backups
params:
  zfs_snapshot_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest snapshot may be}
  zfs_datasets: {type: list, help: datasets that must have snapshots}
  zfs_snapshot_ignore: {type: list,
    help: "datasets whose old snapshots are kept on purpose, and pools that may be away"}
commands:
  snapshots:
    argv: [/usr/sbin/zfs, list, -H, -p, -t, snapshot, -o, "name,creation,used"]
    exits: [0, 1]
    read: {type: table, columns: [name, creation, used], separator: "\t", empty: true}
    cap: 8M
    timeout: 30s
logs: journal sanoid* syncoid* zrepl* zfs*snap*
facts: |
  [.snapshots.value[] | {dataset: (.name | split("@")[0]), at: (.creation | num)}] as $all
  # Datasets come and go, but a pool that had snapshots is remembered.
  | ([$all[].dataset | split("/")[0]] | unique) as $pools
  | (($previous.pools + $pools | unique) - ($params.zfs_snapshot_ignore | list)) as $known
  | {pools: $known, vanished: ($known - $pools),
     failed: (if .snapshots.exit == 0 then null else .snapshots.stderr | lines[0] // "exit status 1" end),
     denied: (.snapshots.stderr | ascii_downcase | contains("permission denied")),
     snapshots: ($all | length), missing: (($params.zfs_datasets | list) - [$all[].dataset]),
     limit: ($params.zfs_snapshot_hours * 3600),
     datasets: [$all | group_by(.dataset)[] | {name: .[0].dataset, newest: (map(.at) | max),
         days: (map(.at) | backup_days)}
       | select(.name | one_of($params.zfs_snapshot_ignore) | not)]}
  # Facts that are too large are not kept, and the pools would be forgotten.
  | if (.datasets | length) > 100 then .datasets |= map(del(.days)) else . end
rules:
  - when: .failed != null and (.denied | not)
    state: crit
    say: '"the snapshots cannot be found: \(.failed)"'
  - when: .failed != null and .denied
    state: unknown
    say: '"opsdeck-check may not list snapshots: check the mode of /dev/zfs"'
  - when: .snapshots > 0 and .vanished != []
    state: crit
    say: '"all snapshots of \(.vanished | join(", ")) have vanished: import the pool, or add it to zfs_snapshot_ignore"'
  - when: .failed == null and .snapshots == 0
    state: crit
    say: '"there are no snapshots"'
  - when: .snapshots > 0 and .missing != []
    state: crit
    say: '"no snapshot of \(.missing | join(", "))"'
  - when: .snapshots > 0 and .datasets == []
    state: unknown
    say: '"all datasets are ignored: check zfs_snapshot_ignore"'
items: |
  .limit as $limit
  | [(.datasets[] | {name, last: .newest, days} + backup_age(.newest; $limit; $now)),
     (select(.snapshots > 0) | .missing[] | {name: tostring, last: "never", in_summary: true} + crit("no snapshot"))
     | .by = "zfs"]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
ok: >
  "\(.snapshots | count_text("snapshot"; "snapshots")) of \(.datasets | length
    | count_text("dataset"; "datasets")), the newest of each less than \(.limit | age_text) old"
metrics:
  - {name: snapshots, unit: count, value: 'if .failed == null then .snapshots else null end'}
  - {name: age, unit: seconds, value: 'if .missing == [] then $now - ([.datasets[].newest] | min) else null end'}
valid_until: '[.limit + 1 + .datasets[].newest] | next_time($now; 900)'
detect: {paths: [/usr/sbin/zfs]}
