state: warn
summary: "1 security update is not installed"
items:
  - name: openSUSE-2026-311
    state: warn
    text: security update
metrics:
  updates: 2.0
  security: 1.0
valid_until: "2026-11-28T22:26:41Z"
