state: unknown
condition: sudo-missing
summary: "log: sudo: a password is required"
metrics:
  age: 1663.0
valid_until: "2026-11-23T06:40:00Z"
