about: an escaped %, and a personal crontab without an account
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  tables:
    exit: 0
    stdout: |
      /etc/crontab:25 6 * * * root run-parts /etc/cron.daily
      /etc/cron.d/stamp:10 2 * * * root touch /run/day-$(date +\%F)
      /var/spool/cron/crontabs/root:5 1 * * * /usr/local/bin/tidy
  scripts:
    exit: 0
    stdout: |
      /etc/cron.daily/logrotate
  links:
    exit: 0
    stdout: ''
  debian:
    exit: 0
    stdout: |
      12.9
reference:
  cron: |
    /etc/cron.d/stamp 10 2 * * * root touch /run/day-$(date +\%F)
    /etc/crontab 25 6 * * * root run-parts /etc/cron.daily
    /var/spool/cron/crontabs/root 5 1 * * * /usr/local/bin/tidy
    script /etc/cron.daily/logrotate
