state: ok
summary: 1 job, no failure is known
items:
- {name: e2scrub_all (crontab), state: ok, text: cron is missing}
