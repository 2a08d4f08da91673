state: crit
summary: "db1: no snapshot"
items:
  - name: "nas:/srv/data"
    state: ok
    text: "newest is from 2026-11-22T06:05:15Z"
  - name: "web01:/srv/data"
    state: ok
    text: "newest is from 2026-11-22T06:05:16Z"
  - name: db1
    state: crit
    text: no snapshot
columns:
  "nas:/srv/data":
    by: restic
    last: 1795327515
    days: "1795327515"
  "web01:/srv/data":
    by: restic
    last: 1795327516
    days: "1795327516"
  db1:
    by: restic
    last: never
host_columns:
  backup: never
metrics:
  snapshots: 2.0
