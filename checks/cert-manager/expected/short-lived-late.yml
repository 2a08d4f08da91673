state: crit
summary: "web/shop: expires on 2026-11-22"
items:
- name: web/shop
  state: crit
  text: expires on 2026-11-22
valid_until: "2026-11-22T08:00:00Z"
