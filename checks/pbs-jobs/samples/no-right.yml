about: the sudo lines are missing
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  gc:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  verify:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  prune:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  sync:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  push: {exit: 1, stderr: "sudo: a password is required\n"}
