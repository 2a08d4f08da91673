state: crit
summary: "db1: no archive"
items:
  - name: nas
    state: ok
    text: "newest is from 2026-11-22T06:05:21Z"
  - name: web01
    state: ok
    text: "newest is from 2026-11-22T06:05:21Z"
  - name: db1
    state: crit
    text: no archive
columns:
  nas:
    by: borg
    last: 1795327521
    days: "1795327520 1795327521"
  web01:
    by: borg
    last: 1795327521
    days: "1795327521"
  db1:
    by: borg
    last: never
host_columns:
  backup: never
metrics:
  archives: 3.0
