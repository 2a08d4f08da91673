state: ok
summary: "the fullest disk is /srv/data: 83% full, 10.6 MiB left"
items:
- name: /
  state: ok
  text: "19% full, 77.9 GiB left"
- name: /srv/data
  state: ok
  text: "83% full, 10.6 MiB left"
