state: ok
summary: "2 guests backed up"
items:
  - name: guest 101
    state: ok
    text: "newest is from 2026-11-22T02:00:00Z"
  - name: guest 900
    state: ok
    text: "template, backed up 2026-08-24T07:00:00Z"
