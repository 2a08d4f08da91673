state: crit
summary: "pvescheduler is not running, so no job starts on this node"
items:
  - name: backup-1
    state: ok
    text: "08:00 to pbs"
