about: jobs that failed or warned are running again
origin: written
now: '2026-11-22T07:00:00Z'
previous:
  jobs:
    - {name: verify v-all, result: verification failed}
    - {name: garbage collection tank, result: "WARNINGS: 2"}
samples:
  gc:
    exit: 0
    stdout: |
      [{"store": "tank", "schedule": "weekly", "upid": "UPID:pbs:00000310:000004C2:0000001B:6AF94A60:garbage_collection:tank:root@pam:"}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-all", "store": "tank", "last-run-upid": "UPID:pbs:00000310:000004C2:0000001B:6B0284E0:verificationjob:tank:root@pam:"}]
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
