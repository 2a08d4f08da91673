about: the host has moved from UTC to New York, five hours after an upgrade
origin: written
now: '2026-11-22T06:40:00Z'
previous:
  readable: true
  line: 2026-11-22 01:30:00 upgrade curl:amd64 7.88.1-10 7.88.1-11
  zone: '+0000'
samples:
  upgrades:
    exit: 0
    stdout: |
      2026-11-22 01:30:00 upgrade curl:amd64 7.88.1-10 7.88.1-11
  zone:
    exit: 0
    stdout: |
      -0500
