state: ok
summary: "3 archives in 2 series, the newest of each less than 26 h old"
items:
  - name: nas
    state: ok
    text: "newest is from 2026-11-22T06:05:21Z"
  - name: web01
    state: ok
    text: "newest is from 2026-11-22T06:05:21Z"
columns:
  nas:
    by: borg
    last: 1795327521
    days: "1795327520 1795327521"
  web01:
    by: borg
    last: 1795327521
    days: "1795327521"
host_columns:
  backup: 1795327521
metrics:
  archives: 3.0
  age: 3579.0
