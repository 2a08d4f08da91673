state: ok
summary: "1 update available, no updates for 1 image"
items:
- name: photos/server
  state: ok
  text: "not proposed: it moves together with worker, which cannot go to that version yet; to go ahead, change the tag yourself"
columns:
  photos/server:
    from: v2.3.1
    to: v2.4.0
    class: minor
    version: "ghcr.io/example/server:v2.4.0"
    series: "ghcr.io/example/server:2.3"
valid_until: "2026-11-22T07:00:00Z"
