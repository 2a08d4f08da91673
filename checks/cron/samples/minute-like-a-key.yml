about: redaction replaces the minute of a job
origin: made
now: '2026-12-31T08:04:26Z'
samples:
  tables:
    exit: 2
    stdout: |
      /var/spool/cron/crontabs/eve:# -----BEGIN PRIVATE KEY-----
      /var/spool/cron/crontabs/eve:0000000000000000000000000000000000000000000000000000000000000000-59 * * * * id
      /var/spool/cron/crontabs/cron.update:eve
    stderr: |
      /usr/bin/grep: /etc/anacrontab: No such file or directory
      /usr/bin/grep: /etc/crontabs: No such file or directory
  scripts:
    status: absent
  links:
    status: absent
reference:
  cron: ''
