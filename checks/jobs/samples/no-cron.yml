about: a package has a job, but cron is not installed
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=missing

      type=cron
      file=/etc/crontab
      account=root
      program=e2scrub_all
      packaged=1
  users:
    exit: 0
    stdout: ''
