about: a line without a time
origin: written
now: "2026-11-22T01:00:00Z"
samples:
  upgrades:
    exit: 0
    stdout: |
      2:40 upgrade tzdata:all 2026a 2026b
  zone:
    exit: 0
    stdout: |
      +0100
