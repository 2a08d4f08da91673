about: a job is running for the first time in months
origin: written
now: '2026-11-22T07:00:00Z'
previous: {jobs: [{name: verify v-tank, result: OK, ended: 1787554800}]}
samples:
  gc:
    exit: 0
    stdout: |
      [{"store": "tank", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1795309200}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-tank", "store": "tank", "last-run-upid": "UPID:pbs:00000310:000004C2:0000001B:6B0284E0:verificationjob:tank:root@pam:"}]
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
