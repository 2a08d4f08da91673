state: crit
summary: "/srv/borg: was last written at 2026-11-17T23:10:00Z, more than 26 h ago"
items:
- name: /srv/restic
  state: ok
  text: is there
- name: /srv/borg
  state: crit
  text: "was last written at 2026-11-17T23:10:00Z, more than 26 h ago"
