about: the listing of the logs was not made
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  log: {exit: 1, stdout: ''}
  logs: {status: absent}
  machines:
    exit: 0
    stdout: |
      []
  containers:
    exit: 0
    stdout: |
      []
