about: no upgrade since the log was rotated
origin: written
now: "2026-11-22T01:00:00Z"
samples:
  upgrades:
    exit: 1
    stdout: ""
  zone:
    exit: 0
    stdout: |
      +0100
