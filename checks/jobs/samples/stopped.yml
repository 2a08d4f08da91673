about: cron was stopped
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=stopped

      type=cron
      file=/etc/crontab
      account=root
      program=tidy
  users:
    exit: 0
    stdout: ''
