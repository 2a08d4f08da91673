state: warn
summary: "the package lists are from 2026-11-01: newer updates are missing"
metrics:
  updates: 2.0
  security: 0.0
valid_until: "2026-12-02T06:40:00Z"
