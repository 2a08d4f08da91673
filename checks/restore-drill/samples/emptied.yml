about: a record with drills was emptied
origin: made
now: '2026-11-22T07:05:00Z'
samples:
  stamp:
    exit: 0
    stdout: ''
    stderr: ''
previous:
  had_drills: true
