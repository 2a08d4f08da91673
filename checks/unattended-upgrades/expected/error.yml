state: warn
summary: "the last run failed: Installing the upgrades failed!"
metrics:
  age: 1663.0
valid_until: "2026-11-23T06:40:00Z"
