about: the listing of the logs is not one
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  log: {exit: 1, stdout: ''}
  logs:
    exit: 0
    stdout: |
      total 8
      nonsense
  machines:
    exit: 0
    stdout: |
      []
  containers:
    exit: 0
    stdout: |
      []
