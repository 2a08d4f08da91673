state: ok
summary: "1 secret in 1 compose file; 1 suggestion"
items:
- name: DB_PASSWORD of services.db in /srv/wiki/compose.yaml
  state: suggestion
  text: "every account can read it, so move it to an env file"
