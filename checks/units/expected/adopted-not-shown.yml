state: ok
summary: none of 7 services failed
metrics:
  failed: 0.0
  flapping: 0.0
valid_until: "2026-12-02T08:00:00Z"
