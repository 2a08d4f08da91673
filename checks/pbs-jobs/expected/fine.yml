state: ok
summary: "3 jobs, last run of each OK"
items:
  - name: garbage collection tank
    state: ok
    text: last run OK
  - name: verify v-weekly
    state: ok
    text: last run OK
  - name: prune daily
    state: ok
    text: last run OK
metrics:
  last_run gc tank: 78516.0
  last_run verify v-weekly: 75600.0
  last_run prune daily: 3600.0
  pending tank: 4732488637.0
valid_until: "2026-11-22T02:00:00Z"
columns:
  garbage collection tank: {by: pbs, last: 1795230684}
  verify v-weekly: {by: pbs, last: 1795233600}
  prune daily: {by: pbs, last: 1795305600}
