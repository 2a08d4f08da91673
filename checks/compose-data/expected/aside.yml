state: ok
summary: "1 copy; 1 suggestion"
items:
- name: /srv/wiki 20261121-070500
  state: suggestion
  text: "set aside by P-12: discard it once you have what you need"
columns:
  /srv/wiki 20261121-070500:
    size: 525336576
