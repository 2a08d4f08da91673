state: unknown
summary: "web/nginx: docker.io cannot be asked since 2026-11-14: it does not answer"
items:
- name: web/nginx
  state: unknown
  text: "docker.io cannot be asked since 2026-11-14: it does not answer"
columns:
  web/nginx:
    from: "1.27"
valid_until: "2026-11-22T07:00:00Z"
