state: ok
summary: 2 jobs, no failure is known; 2 suggestions
items:
- {name: cron, state: suggestion, text: 'results are unknown: cron does not log them'}
- {name: rsnapshot (crontab), state: suggestion, text: 'result unknown: cron does not log it; contents not checked'}
- {name: tidy (crontab), state: ok, text: 'result unknown: cron does not log it'}
columns:
  cron: {fix: log-cron-results}
  rsnapshot (crontab): {view: backups, account: root, by: rsnapshot, fix: log-cron-results}
  tidy (crontab): {account: root, fix: log-cron-results}
