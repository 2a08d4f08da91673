state: ok
summary: ran within the last 3 days
host_columns:
  automatic: "on"
metrics:
  age: 1663.0
valid_until: "2026-11-23T06:40:00Z"
