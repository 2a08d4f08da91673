state: ok
summary: "2 applications healthy and in sync, or being synced"
items:
- name: new
  state: ok
  text: being synced
- name: shop
  state: ok
  text: being synced
valid_until: "2026-11-22T06:49:01Z"
