state: warn
summary: "shop: syncing for more than 30 minutes: waiting for a hook"
items:
- name: shop
  state: warn
  text: "syncing for more than 30 minutes: waiting for a hook"
valid_until: "2026-11-23T06:20:00Z"
