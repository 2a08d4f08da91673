state: ok
summary: "2 copies, 501 MiB in all"
items:
- name: /srv/wiki 20261121-070500
  state: ok
  text: "copy from before P-12, expires on 2026-12-05"
- name: /srv/shop 20261122-070500
  state: ok
  text: incomplete copy for P-13
columns:
  /srv/wiki 20261121-070500:
    path: /srv/wiki
    data: 20261121-070500
    size: 525336576
  /srv/shop 20261122-070500:
    path: /srv/shop
    data: 20261122-070500
    size: 0
