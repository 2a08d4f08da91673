state: ok
summary: "1 copy, 501 MiB in all; 1 suggestion"
items:
- name: former /srv/wiki 20261121-070500
  state: suggestion
  text: "set aside by P-12 in /var/lib/opsdeck-data/20261121-070500.1, /var/lib/opsdeck-data/20261121-070500.2: the runbook says how to get it back, and p discards it"
columns:
  former /srv/wiki 20261121-070500:
    path: /srv/wiki
    data: 20261121-070500
    size: 525336576
