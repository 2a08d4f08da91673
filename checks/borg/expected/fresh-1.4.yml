state: ok
summary: "1 archive in 1 series, the newest of each less than 26 h old"
items:
  - name: nas
    state: ok
    text: "newest is from 2026-11-22T07:24:02Z"
metrics:
  archives: 1.0
  age: 358.0
