about: no project runs
origin: written
now: 2026-11-22T01:00:00Z
samples:
  images:
    exit: 0
    stdout: ""
