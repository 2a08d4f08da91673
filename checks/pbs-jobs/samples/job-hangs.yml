about: an hourly or daily PBS job has been running for days
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  gc:
    exit: 0
    stdout: |
      [{"store": "main", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1798167600, "next-run": 1798254000}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-all", "store": "main", "schedule": "daily", "last-run-state": "OK", "last-run-endtime": 1798167600, "next-run": 1798254000}]
  prune:
    exit: 0
    stdout: |
      []
  sync:
    exit: 0
    stdout: |
      [{"id": "s-offsite", "store": "main", "schedule": "hourly", "last-run-upid": "UPID:pbs:00000311:00000A10:00000007:6B2744B0:syncjob:s-offsite:root@pam:"}]
  push:
    exit: 0
    stdout: |
      []
