about: one job never ends, another no longer starts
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
      [{"id": "v-all", "store": "tank", "last-run-upid": "UPID:pbs:00000310:000004C2:0000001B:6AF6B570:verificationjob:tank:root@pam:"}]
  prune:
    exit: 0
    stdout: |
      [{"id": "daily", "store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1794898800, "next-run": 1794985200}]
  sync:
    exit: 0
    stdout: |
      []
  push:
    exit: 0
    stdout: |
      []
