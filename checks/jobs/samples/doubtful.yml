about: exit statuses that are missing, or may be those of another program
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=running
      level=15
      logged=1797282000

      type=cron
      file=/etc/crontab
      account=root
      program=away-twice
      last=1798167600
      backup=restic
      guard=varying
      results=1 1 0

      type=cron
      file=/etc/crontab
      account=root
      program=away-once
      last=1798167600
      backup=restic
      guard=varying
      results=1 0

      type=cron
      file=/etc/crontab
      account=root
      program=first-sunday
      last=1798167600
      backup=restic
      guard=date
      results=1 1 0

      type=cron
      file=/etc/crontab
      account=root
      program=interrupted
      last=1798167600
      results=unknown 2

      type=cron
      file=/etc/crontab
      account=root
      program=piped
      last=1798167600
      doubt=its command line hides the exit status
      results=0
  users:
    exit: 0
    stdout: ''
