state: warn
summary: "no verification job for tank: nothing checks that backups can be read; garbage collection tank: last run 2026-07-28"
items:
  - name: garbage collection tank
    state: warn
    text: last run 2026-07-28
metrics:
  last_run gc tank: 10078516.0
  pending tank: 4732488637.0
valid_until: "2026-11-22T02:00:00Z"
columns:
  garbage collection tank: {by: pbs, last: 1785230684}
