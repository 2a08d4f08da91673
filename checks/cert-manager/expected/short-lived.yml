state: ok
summary: "1 certificate and 0 issuers, all in order"
items:
- name: web/shop
  state: ok
  text: "ready, expires on 2026-11-23"
valid_until: "2026-11-22T18:00:01Z"
