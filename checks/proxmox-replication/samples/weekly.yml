about: a weekly job is not yet due
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  jobs:
    exit: 0
    stdout: |
      [{"id": "101-0", "target": "pve2", "schedule": "thu 07:00", "fail_count": 0, "last_sync": 1795071600, "last_try": 1795071600, "next_sync": 1795676400}]
