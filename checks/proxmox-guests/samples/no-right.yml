about: the sudo lines are missing
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  machines:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  containers:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  configs:
    status: absent
  onboot:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
