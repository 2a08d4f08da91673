state: ok
summary: 3 jobs, no failure is known
items:
- {name: backup.sh (crontab), state: ok, text: succeeded; what it writes to /srv/a is checked}
- {name: borg (crontab), state: ok, text: succeeded; contents not checked}
- {name: pg_dump (crontab), state: ok, text: succeeded; what it writes to /srv/a is checked}
