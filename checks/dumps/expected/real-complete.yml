state: ok
summary: "1 series, 1 checked to the end"
items:
- name: "/srv/dumps/all-*.sql"
  state: ok
  text: "newest is from 2026-12-31T23:02:50Z; complete"
