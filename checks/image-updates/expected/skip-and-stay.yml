state: ok
summary: "1 update available"
items:
- name: proxy/traefik
  state: ok
  text: can be updated
columns:
  proxy/traefik:
    from: v3.1.0
    to: v3.1.1
    class: patch
    version: "traefik:v3.1.1"
valid_until: "2026-11-22T07:00:00Z"
