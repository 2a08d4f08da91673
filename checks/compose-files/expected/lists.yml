state: warn
summary: "a value in /srv/wiki/compose.yaml: every account can read it, so move it to an env file; 1 not in the reference: +a value in /srv/wiki/compose.yaml"
items:
- name: a value in /srv/wiki/compose.yaml
  state: warn
  text: "every account can read it, so move it to an env file"
