state: ok
summary: "1 certificate and 0 issuers, all in order"
items:
- name: web/shop
  state: ok
  text: being issued again
valid_until: "2026-11-22T07:19:01Z"
