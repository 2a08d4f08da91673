state: ok
summary: "2 snapshots of 2 groups, the newest of each less than 26 h old, 1 verified"
items:
  - name: host/nas
    state: ok
    text: "newest is from 2026-11-22T01:00:00Z"
  - name: vm/100
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z, verified"
metrics:
  snapshots: 2.0
  unverified: 1.0
  age: 21600.0
columns:
  host/nas: {by: pbs, last: 1795309200, days: "1795309200", size: 51788646825, backup: 1795309200}
  vm/100:
    id: guest/100
    by: pbs
    last: 1795312800
    days: "1795312800"
    size: 34359739269
    verified: "yes"
    backup: 1795312800
