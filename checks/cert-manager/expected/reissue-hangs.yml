state: crit
summary: "web/shop: not ready: RequestChanged"
items:
- name: web/shop
  state: crit
  text: "not ready: RequestChanged"
valid_until: "2026-11-22T18:20:00Z"
