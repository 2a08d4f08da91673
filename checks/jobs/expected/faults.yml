state: warn
summary: 'daily (crontab): hangs: running since 2026-12-24T03:13:20Z, for more than 26 h; guarded (crontab): the last run failed (exit status 1); late (crontab):
  overdue: cron did not start it at 2026-12-25T06:00:00Z; locked (crontab): hangs: running since 2026-12-25T05:53:20Z, for more than 60 min'
items:
- {name: daily (crontab), state: warn, text: 'hangs: running since 2026-12-24T03:13:20Z, for more than 26 h'}
- {name: guarded (crontab), state: warn, text: the last run failed (exit status 1)}
- {name: late (crontab), state: warn, text: 'overdue: cron did not start it at 2026-12-25T06:00:00Z'}
- {name: locked (crontab), state: warn, text: 'hangs: running since 2026-12-25T05:53:20Z, for more than 60 min'}
