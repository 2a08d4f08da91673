state: crit
summary: "nas: newest is from 2026-11-22T06:05:21Z, more than 26 h ago; web01: newest is from 2026-11-22T06:05:21Z, more than 26 h ago"
items:
  - name: nas
    state: crit
    text: "newest is from 2026-11-22T06:05:21Z, more than 26 h ago"
  - name: web01
    state: crit
    text: "newest is from 2026-11-22T06:05:21Z, more than 26 h ago"
metrics:
  archives: 3.0
  age: 176379.0
