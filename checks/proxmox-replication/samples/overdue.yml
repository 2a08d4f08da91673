about: a job no longer starts
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  jobs:
    exit: 0
    stdout: |
      [{"id": "101-0", "target": "pve2", "schedule": "*/15", "fail_count": 0, "last_sync": 1795071600, "last_try": 1795071600, "next_sync": 1795072500}]
