state: ok
summary: "1 snapshot in 1 set, the newest of each less than 26 h old"
items:
  - name: "nas:/srv/data"
    state: ok
    text: "newest is from 2026-11-22T07:23:57Z"
metrics:
  snapshots: 1.0
  age: 363.0
columns:
  "nas:/srv/data": {by: restic, last: 1795332237, days: "1795332237", size: 29}
host_columns: {backup: 1795332237}
