state: warn
summary: "nas: newest is from the future, 2026-11-23T06:05:21Z: check the clocks"
items:
  - name: nas
    state: warn
    text: "newest is from the future, 2026-11-23T06:05:21Z: check the clocks"
metrics:
  archives: 1.0
  age: -82821.0
columns:
  nas: {by: borg, last: 1795413921, days: "1795413921"}
host_columns: {backup: 1795413921}
