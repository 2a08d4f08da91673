state: ok
summary: "3 archives in 2 series, the newest of each less than 7 days old"
items:
- name: nas
  state: ok
  text: "newest is from 2026-11-22T06:05:21Z"
- name: web01
  state: ok
  text: "newest is from 2026-11-22T06:05:21Z"
