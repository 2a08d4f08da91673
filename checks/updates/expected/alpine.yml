state: ok
summary: "1 update available"
metrics:
  updates: 1.0
  security: 0.0
valid_until: "2026-11-23T06:40:00Z"
host_columns: {updates: 1}
