state: ok
summary: "16 archives in 8 series, the newest of each less than 26 h old"
items:
- name: a
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: b
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: c
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: d
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: e
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: f
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: g
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
- name: vm-2001
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z"
