about: the sudo line is missing
origin: made
now: '2026-11-22T02:48:00Z'
samples:
  quorumtool:
    exit: 1
    stderr: |
      sudo: a password is required
  nodes:
    exit: 1
    stderr: |
      sudo: a password is required
  unit:
    exit: 0
    stdout: |
      active
