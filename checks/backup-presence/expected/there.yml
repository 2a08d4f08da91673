state: ok
summary: "2 repositories are there"
items:
- name: /srv/restic
  state: ok
  text: "was last written at 2026-11-21T23:10:00Z"
- name: /srv/borg
  state: ok
  text: "was last written at 2026-11-21T23:10:00Z"
