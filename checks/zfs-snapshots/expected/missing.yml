state: crit
summary: no snapshot of tank/home
items:
  - name: tank/data
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
  - name: tank/vm
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
  - name: tank/home
    state: crit
    text: no snapshot
metrics:
  snapshots: 3.0
columns:
  tank/data: {by: zfs, last: 1795312800, days: "1795226400 1795312800"}
  tank/vm: {by: zfs, last: 1795312800, days: "1795312800"}
  tank/home: {by: zfs, last: never}
