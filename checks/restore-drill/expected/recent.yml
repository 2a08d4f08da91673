state: ok
summary: "last drill on 2026-11-01: db1: dump loads, rows counted"
metrics:
  last_drill: 1802100.0
columns:
  restore drill: {restored: 1793529000}
