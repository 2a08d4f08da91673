state: crit
summary: "the restore drill of 2026-11-20 failed: db1: dump does not load"
metrics:
  last_drill: 7110300.0
columns:
  restore drill: {restored: 1788220800}
