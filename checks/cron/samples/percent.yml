about: an unescaped % cuts the command, so that it never runs
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  tables:
    exit: 0
    stdout: |
      /etc/crontab:25 6 * * * root run-parts /etc/cron.daily
      /etc/cron.d/etc-tar:10 2 * * * root tar czf /srv/etc-$(date +%F).tgz /etc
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
    /etc/cron.d/etc-tar 10 2 * * * root tar czf /srv/etc-$(date +%F).tgz /etc
    /etc/crontab 25 6 * * * root run-parts /etc/cron.daily
    script /etc/cron.daily/logrotate
