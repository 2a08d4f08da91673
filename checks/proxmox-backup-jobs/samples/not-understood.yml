about: the API uses other keys
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  restores:
    exit: 0
    stdout: ''
  jobs:
    exit: 0
    stdout: |
      [{"Id": "100-0"}]
  uncovered:
    exit: 0
    stdout: |
      []
  scheduler:
    exit: 0
    stdout: |
      active
