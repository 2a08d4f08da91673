about: variables make a known job run another program
origin: written
now: "2026-12-31T04:29:52Z"
samples:
  tables:
    exit: 2
    stdout: |
      /var/spool/cron/crontabs/luna:MAILTO=luna
      /var/spool/cron/crontabs/luna:# OLD=1
      /var/spool/cron/crontabs/luna:"SHELL" = /tmp/x
      /var/spool/cron/crontabs/luna:PATH=/tmp:/bin
      /var/spool/cron/crontabs/luna:PING=hunter2
      /var/spool/cron/crontabs/luna:* * * * * one
      /var/spool/cron/atjobs/a0000101c9c380:LANG=C; export LANG
reference:
  cron: |
    /var/spool/cron/crontabs/luna * * * * * one
