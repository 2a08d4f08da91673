state: crit
summary: "guest 101: its archive is missing"
items:
  - name: guest 101
    state: crit
    text: its archive is missing
  - name: guest 102
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
