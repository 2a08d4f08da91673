state: crit
summary: "tank: 92% full; tank: last scrub ended 2026-08-09; vm: the last scrub was canceled; vm: 83% full"
items:
  - name: tank
    state: warn
    text: last scrub ended 2026-08-09
  - name: vm
    state: warn
    text: the last scrub was canceled
  - name: tank
    state: crit
    text: "92% full"
  - name: vm
    state: warn
    text: "83% full"
metrics:
  used tank: 0.9199999999997591
  used vm: 0.82999999999999
  fragmentation tank: 0.45
  fragmentation vm: 0.6
  device_errors tank: 0.0
  device_errors vm: 0.0
  damaged tank: 0.0
  damaged vm: 0.0
  scrub_age tank: 9066960.0
valid_until: "2026-11-22T07:00:00Z"
