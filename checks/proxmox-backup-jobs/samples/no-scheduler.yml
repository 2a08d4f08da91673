about: the scheduler has failed, which the jobs do not show
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      [{"id": "backup-1", "enabled": 1, "schedule": "08:00", "storage": "pbs", "all": 1, "next-run": 1795334400}]
  uncovered:
    exit: 0
    stdout: |
      []
  scheduler:
    exit: 3
    stdout: |
      failed
