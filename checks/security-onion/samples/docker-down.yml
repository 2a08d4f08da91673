about: Docker does not answer
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  status:
    exit: 1
    stdout: ''
    stderr: |
      Container system error; unable to obtain container process statuses
