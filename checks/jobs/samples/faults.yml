about: jobs that hang, were not started, or used to succeed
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
      program=guarded
      guard=steady
      results=1 1 0

      type=cron
      file=/etc/crontab
      account=root
      program=daily
      period=86400
      running=1798082000

      type=cron
      file=/etc/crontab
      account=root
      program=locked
      period=60
      single=1
      results=0
      running=1798178000

      type=cron
      file=/etc/crontab
      account=root
      program=late
      missed=1798178400
  users:
    exit: 0
    stdout: ''
