about: a line in cron.d has no account; a script in cron.daily has a dot
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  tables:
    exit: 0
    stdout: |
      /etc/crontab:25 6 * * * root run-parts /etc/cron.daily
      /etc/cron.d/mirror:10 2 * * * /usr/local/bin/mirror --all
  scripts:
    exit: 0
    stdout: |
      /etc/cron.daily/logrotate
      /etc/cron.daily/tidy.sh
  links:
    exit: 0
    stdout: ''
  debian:
    exit: 0
    stdout: |
      12.9
reference:
  cron: |
    /etc/cron.d/mirror 10 2 * * * /usr/local/bin/mirror --all
    /etc/crontab 25 6 * * * root run-parts /etc/cron.daily
    script /etc/cron.daily/logrotate
    script /etc/cron.daily/tidy.sh
