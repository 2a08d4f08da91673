state: ok
summary: ran within the last 3 days
metrics:
  age: 1663.0
valid_until: "2026-11-25T06:12:18Z"
host_columns: {automatic: "on"}
