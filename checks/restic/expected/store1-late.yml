state: crit
summary: "store1:/srv/data: newest is from 2026-11-19T02:46:45Z, more than 26 h ago"
items:
  - name: "store1:/srv/data"
    state: crit
    text: "newest is from 2026-11-19T02:46:45Z, more than 26 h ago"
metrics:
  snapshots: 1.0
  age: 259488.0
columns:
  "store1:/srv/data": {by: restic, last: 1795056405, days: "1795056405"}
host_columns: {backup: 1795056405}
