about: Docker is stopped at the first look
origin: written
now: '2026-12-25T06:00:00Z'
samples:
  data:
    exit: 0
    stdout: |
      type=host
      blind=1
