state: unknown
summary: "/srv/restic: ls did not list it"
items:
- name: /srv/restic
  state: unknown
  text: ls did not list it
