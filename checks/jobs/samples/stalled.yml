about: other accounts have used up the time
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
  users:
    exit: 0
    stdout: |
      type=gap
      name=timers of other accounts
      serious=1
      why=there was no time left to list them
