state: crit
summary: "ct/110: newest is from 2026-11-19T07:00:00Z, more than 26 h ago; ct/111: no finished snapshot"
items:
- name: ct/110
  state: crit
  text: "newest is from 2026-11-19T07:00:00Z, more than 26 h ago"
- name: ct/111
  state: crit
  text: no finished snapshot
- name: ct/112
  state: ok
  text: its first backup is running
