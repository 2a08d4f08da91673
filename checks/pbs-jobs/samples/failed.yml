about: a failed verification, bad chunks, a disabled prune job, a sync with warnings, a datastore never collected
origin: written
now: '2026-11-22T01:00:00Z'
params: {pbs_not_verified: [new]}
samples:
  gc:
    exit: 0
    stdout: |
      [{"disk-bytes": 115363386675, "disk-chunks": 52747, "index-data-bytes": 575554027520, "index-file-count": 20, "pending-bytes": 4732488637, "pending-chunks": 3180, "removed-bad": 0, "removed-bytes": 0, "removed-chunks": 0, "still-bad": 3, "schedule": "sat 03:00", "store": "tank", "duration": 684, "next-run": 1795834800, "last-run-state": "OK", "last-run-endtime": 1795230684, "upid": "UPID:pbs1:000030B1:000082AF:00000010:6AC24ACF:garbage_collection:tank:root@pam:"}, {"disk-bytes": 115363386675, "disk-chunks": 52747, "index-data-bytes": 575554027520, "index-file-count": 20, "pending-bytes": 4732488637, "pending-chunks": 3180, "removed-bad": 0, "removed-bytes": 0, "removed-chunks": 0, "still-bad": 0, "store": "new", "upid": null}]
  verify:
    exit: 0
    stdout: |
      [{"id": "v-weekly", "store": "tank", "schedule": "sun 03:00", "ignore-verified": true, "outdated-after": 30, "last-run-state": "verification failed - please check the log for details", "last-run-endtime": 1795233600, "next-run": 1795921200}]
  prune:
    exit: 0
    stdout: |
      [{"id": "daily", "store": "tank", "schedule": "daily", "keep-daily": 7, "last-run-state": "OK", "last-run-endtime": 1795305600, "next-run": 1795392000, "disable": true}]
  sync:
    exit: 0
    stdout: |
      [{"id": "s-off", "store": "tank", "schedule": "sun 03:00", "ignore-verified": true, "outdated-after": 30, "last-run-state": "WARNINGS: 2", "last-run-endtime": 1795233600, "next-run": 1795921200, "remote": "other"}]
  push: {exit: 0, stdout: "[]\n"}
