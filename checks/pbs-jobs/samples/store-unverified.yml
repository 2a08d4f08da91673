about: of three datastores, one is verified and one need not be
origin: written
now: '2026-11-22T07:00:00Z'
params: {pbs_not_verified: [scratch]}
samples:
  gc:
    exit: 0
    stdout: |
      [{"store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795309200},
       {"store": "usb", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795309200},
       {"store": "scratch", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795309200}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-tank", "store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795309200}]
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
      []
