about: cron has its default log level
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=running
      level=1
      logged=1797282000

      type=cron
      file=/etc/crontab
      account=root
      program=tidy
      results=unknown

      type=cron
      file=/etc/crontab
      account=root
      program=rsnapshot
      backup=rsnapshot
      results=unknown
  users:
    exit: 0
    stdout: ''
