state: ok
summary: "no answer about 2 images; 1 suggestion"
items:
- name: web/nginx
  state: suggestion
  text: "docker.io cannot be asked: it limits the number of requests (HTTP 429)"
- name: web/site
  state: ok
  text: ghcr.io has not been asked yet
columns:
  web/nginx:
    from: "1.27"
  web/site:
    from: latest
valid_until: "2026-11-22T07:00:00Z"
