about: failures and long runs that are no alarms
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
      program=certbot
      packaged=1
      guard=steady
      results=1 1

      type=cron
      file=/etc/crontab
      account=root
      program=first-sunday
      guard=varying
      results=1 0

      type=cron
      file=/etc/crontab
      account=root
      program=blip
      period=300
      results=6 0

      type=cron
      file=/etc/crontab
      account=root
      program=weekly
      period=604800
      running=1798082000

      type=cron
      file=/etc/crontab
      account=root
      program=at-boot
      running=1797382000

      type=cron
      file=/etc/crontab
      account=root
      program=tunnel
      period=60
      single=1
      running=1797382000
  users:
    exit: 0
    stdout: ''
