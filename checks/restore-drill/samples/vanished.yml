about: a record with drills was removed
origin: made
now: '2026-11-22T07:05:00Z'
samples:
  stamp:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/tail: cannot open '/var/lib/opsdeck/restore-drill' for reading: No such file or directory
previous:
  had_drills: true
