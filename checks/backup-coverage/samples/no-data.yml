about: a host without databases or containers
origin: written
now: '2026-12-25T06:00:00Z'
samples:
  data:
    exit: 0
    stdout: |
      type=host
