state: ok
summary: no updates available
metrics:
  updates: 0.0
  security: 0.0
valid_until: "2026-12-23T20:53:21Z"
