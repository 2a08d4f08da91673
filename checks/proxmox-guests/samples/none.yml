about: no guests
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  machines:
    exit: 0
    stdout: |
      []
  containers:
    exit: 0
    stdout: |
      []
  configs:
    status: absent
  onboot:
    exit: 2
    stdout: ''
