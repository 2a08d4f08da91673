about: one job for all guests
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      [{"id": "backup-1", "type": "vzdump", "enabled": 1, "schedule": "02:00", "mode": "snapshot", "storage": "pbs", "all": 1, "next-run": 1795312800}]
  uncovered:
    exit: 0
    stdout: |
      []
  scheduler: {exit: 0, stdout: "active\n"}
