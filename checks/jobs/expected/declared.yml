state: ok
summary: 3 jobs, no failure is known
items:
- {name: backup.sh (crontab), state: ok, text: succeeded}
- {name: borg (crontab), state: ok, text: succeeded; contents not checked}
- {name: restic (crontab), state: ok, text: succeeded}
columns:
  backup.sh (crontab): {account: root, last: 1798181940}
  borg (crontab): {view: backups, account: root, last: 1798181940, by: borg}
  restic (crontab): {account: root, last: 1798181940}
