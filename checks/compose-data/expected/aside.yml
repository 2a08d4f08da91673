state: ok
summary: "1 copy, 501 MiB in all; 1 suggestion"
items:
- name: /srv/wiki 20261121-070500
  state: suggestion
  text: "set aside by P-12: the runbook says how to get it back or discard it"
columns:
  /srv/wiki 20261121-070500:
    size: 525336576
