about: the sudo lines are missing
origin: written
now: '2026-11-22T06:30:00Z'
samples:
  status:
    exit: 1
    stderr: |
      sudo: a password is required
  summary:
    exit: 1
    stderr: |
      sudo: a password is required
  messages:
    exit: 1
    stderr: |
      sudo: a password is required
  gravity:
    exit: 0
    stdout: |
      1795320000
  dns:
    exit: 1
    stderr: |
      sudo: a password is required
  network:
    exit: 0
    stdout: |
      network distant
