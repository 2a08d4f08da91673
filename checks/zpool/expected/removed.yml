state: crit
summary: "tank: DEGRADED; 3 files or objects damaged; raidz1-0 DEGRADED, sdb REMOVED, nvme0n1p4 UNAVAIL; list: ran into its time limit"
items:
  - name: tank
    state: crit
    text: "DEGRADED; 3 files or objects damaged; raidz1-0 DEGRADED, sdb REMOVED, nvme0n1p4 UNAVAIL"
metrics:
  device_errors tank: 4.0
  damaged tank: 3.0
  scrub_age tank: 1205600.0
valid_until: "2026-11-22T07:00:00Z"
