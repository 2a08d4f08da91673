state: crit
summary: "no snapshot of vm/200; vm/100: newest is from 2026-11-22T02:00:00Z, more than 26 h ago, verified"
items:
  - name: vm/100
    state: crit
    text: "newest is from 2026-11-22T02:00:00Z, more than 26 h ago, verified"
  - name: vm/200
    state: crit
    text: no snapshot
metrics:
  snapshots: 2.0
  unverified: 0.0
columns:
  vm/100:
    id: guest/100
    by: pbs
    last: 1795312800
    days: "1795312800"
    size: 34359739269
    verified: "yes"
    backup: 1795312800
  vm/200: {id: guest/200, by: pbs, last: never, backup: never}
