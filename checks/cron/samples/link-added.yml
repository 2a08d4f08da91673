about: a new link in /etc/cron.d
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  cron: |
    link /etc/cron.daily/tidy -> /opt/shop/tidy
samples:
  tables:
    exit: 0
    stdout: |
      /etc/crontab:SHELL=/bin/sh
  scripts:
    exit: 0
    stdout: ''
  links:
    exit: 0
    stdout: |
      /etc/cron.d/shop -> /opt/shop/jobs
      /etc/cron.daily/tidy -> /opt/shop/tidy
