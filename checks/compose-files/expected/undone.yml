state: warn
summary: "DB_PASSWORD of services.db in /srv/wiki/compose.yaml: every account can read it, so move it to an env file; 1 not in the reference: +DB_PASSWORD of services.db in /srv/wiki/compose.yaml"
items:
- name: DB_PASSWORD of services.db in /srv/wiki/compose.yaml
  state: warn
  text: "every account can read it, so move it to an env file"
