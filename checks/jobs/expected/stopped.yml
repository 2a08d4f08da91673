state: warn
summary: 'cron: it is stopped, so its jobs do not run'
items:
- {name: cron, state: warn, text: 'it is stopped, so its jobs do not run'}
- {name: tidy (crontab), state: ok, text: cron is stopped}
