state: ok
summary: "2 updates available"
items:
- name: proxy/traefik
  state: ok
  text: can be updated
- name: proxy/traefik (2)
  state: ok
  text: "not proposed: it is new, and waits until 2026-11-24"
columns:
  proxy/traefik:
    from: v3.2.0
    to: v3.2.1
    class: patch
    version: "traefik:v3.2.1"
  proxy/traefik (2):
    from: v3.2.0
    to: v3.2.2
    class: patch
    version: "traefik:v3.2.2"
valid_until: "2026-11-22T07:00:00Z"
