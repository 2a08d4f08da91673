state: ok
summary: "2 snapshots in 1 set, the newest of each less than 26 h old"
items:
  - name: "store1:/srv/data"
    state: ok
    text: "newest is from 2026-11-22T02:51:33Z"
metrics:
  snapshots: 2.0
  age: 1.0
