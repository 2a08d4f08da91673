state: ok
summary: /srv/restic is there
items:
- name: /srv/restic
  state: ok
  text: is there
