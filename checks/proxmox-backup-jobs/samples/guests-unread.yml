about: the guests without a job cannot be listed
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 0
    stdout: |
      [{"id": "backup-1", "enabled": 1, "schedule": "08:00", "storage": "pbs", "all": 1, "next-run": 1795334400}]
  uncovered:
    exit: 255
    stderr: |
      got timeout
  scheduler:
    exit: 0
    stdout: |
      active
