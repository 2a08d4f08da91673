state: crit
summary: the host is in rescue or emergency mode
metrics:
  failed: 0.0
  flapping: 0.0
valid_until: "2026-11-23T06:11:16Z"
