state: crit
summary: "/srv/restic: 1 snapshot cannot be read: run restic check"
items:
  - name: /srv/restic
    state: crit
    text: "1 snapshot cannot be read: run restic check"
  - name: "nas:/srv/src"
    state: ok
    text: "newest is from 2026-11-22T12:38:50Z"
  - name: "web01:/srv/src/f1"
    state: ok
    text: "newest is from 2026-11-22T12:38:51Z"
metrics:
  snapshots: 2.0
  age: 3670.0
valid_until: "2026-11-22T13:55:00Z"
