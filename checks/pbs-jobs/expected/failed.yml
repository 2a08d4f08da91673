state: crit
summary: "garbage collection tank: 3 chunks are bad: backups that use them are damaged; verify v-weekly: last run failed: verification failed - please check the log for details; garbage collection new: never run, and has no schedule; sync s-off: last run ended with warnings"
items:
  - name: garbage collection tank
    state: crit
    text: "3 chunks are bad: backups that use them are damaged"
  - name: garbage collection new
    state: warn
    text: "never run, and has no schedule"
  - name: verify v-weekly
    state: crit
    text: "last run failed: verification failed - please check the log for details"
  - name: prune daily
    state: ok
    text: disabled
  - name: sync s-off
    state: warn
    text: last run ended with warnings
metrics:
  last_run gc tank: 78516.0
  last_run verify v-weekly: 75600.0
  last_run prune daily: 3600.0
  last_run sync s-off: 75600.0
  pending tank: 4732488637.0
  pending new: 4732488637.0
valid_until: "2026-11-22T02:00:00Z"
