state: ok
summary: "2 copies, 3 MiB in all; 2 suggestions"
items:
- name: restored /srv/my files 20261121-070500
  state: suggestion
  text: "restored by P-12 to /srv/.opsdeck-data/20261121-070500.1: p puts it in place or discards it"
- name: former /srv/wiki 20261121-070700
  state: suggestion
  text: "set aside by P-14 in /srv/.opsdeck-data/20261121-070700.1: p puts it back or discards it"
columns:
  restored /srv/my files 20261121-070500: {size: 2097152, path: /srv/my%20files, data: 20261121-070500, replaces: /srv/my%20files}
  former /srv/wiki 20261121-070700: {size: 1048576, path: /srv/wiki, data: 20261121-070700, replaces: /srv/wiki}
