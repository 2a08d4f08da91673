state: warn
summary: "the package lists are more than 7 days old: newer updates are missing"
metrics:
  updates: 0.0
  security: 0.0
valid_until: "2026-11-23T06:40:00Z"
