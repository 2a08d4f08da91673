state: ok
summary: "1 snapshot of 1 group, the newest of each less than 26 h old, 0 verified"
items:
  - name: ct/110
    state: ok
    text: "newest is from 2026-11-21T07:00:00Z"
