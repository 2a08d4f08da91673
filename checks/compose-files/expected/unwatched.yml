state: ok
summary: "no compose file was read; 1 suggestion"
items:
- name: /srv/wiki/compose.yaml
  state: suggestion
  text: "a project uses it, but it is not read: add it to `watch` by its name"
