state: ok
summary: "no compose file was read; 1 suggestion"
items:
- name: /srv/wiki/compose.yaml
  state: suggestion
  text: "it is not read: it is too large, or the boundary lacks a `read` line for it"
