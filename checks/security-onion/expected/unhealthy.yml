state: warn
summary: "so-zeek: unhealthy"
items:
- name: so-nginx
  state: ok
  text: running
- name: so-zeek
  state: warn
  text: unhealthy
