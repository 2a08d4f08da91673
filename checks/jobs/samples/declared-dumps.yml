about: two jobs may write to a declared dump directory, and one does not
origin: written
now: '2026-12-25T07:00:00Z'
params:
  dump_dirs:
  - name: /srv/a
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
      program=pg_dump
      backup=pg_dump
      last=1798181940
      results=0

      type=cron
      file=/etc/crontab
      account=root
      program=backup.sh
      backup=script
      last=1798181940
      results=0

      type=cron
      file=/etc/crontab
      account=root
      program=borg
      backup=borg
      last=1798181940
      results=0
  users:
    exit: 0
    stdout: ''
