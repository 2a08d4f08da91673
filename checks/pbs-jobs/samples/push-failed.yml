about: a sync job that pushes has failed
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  gc:
    exit: 0
    stdout: |
      [{"store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795327200, "next-run": 1795413600}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-all", "store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795327200, "next-run": 1795413600}]
  prune:
    exit: 0
    stdout: |
      []
  sync:
    exit: 0
    stdout: |
      []
  push:
    exit: 0
    stdout: |
      [{"id": "s-away", "store": "tank", "schedule": "daily", "last-run-state": "permission check failed", "last-run-endtime": 1795327200, "next-run": 1795413600}]
