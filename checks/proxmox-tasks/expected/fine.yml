state: ok
summary: no scheduled task failed in the last 26 h
metrics:
  failed: 2.0
valid_until: "2026-11-22T07:00:00Z"
