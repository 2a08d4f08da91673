state: crit
summary: "verification failed: vm/100 of 2026-11-22T02:00:00Z"
items:
  - name: host/nas
    state: ok
    text: "newest is from 2026-11-22T01:00:00Z"
  - name: vm/100
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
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
    verified: FAILED
    backup: 1795312800
