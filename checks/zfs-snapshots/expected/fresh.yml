state: ok
summary: "3 snapshots of 2 datasets, the newest of each less than 26 h old"
items:
  - name: tank/data
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
  - name: tank/vm
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
metrics:
  snapshots: 3.0
  age: 18000.0
columns:
  tank/data: {by: zfs, last: 1795312800, days: "1795226400 1795312800"}
  tank/vm: {by: zfs, last: 1795312800, days: "1795312800"}
