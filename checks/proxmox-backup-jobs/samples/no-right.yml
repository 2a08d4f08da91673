about: the sudo lines are missing
origin: written
now: '2026-11-22T01:00:00Z'
samples:
  restores: {exit: 0, stdout: ''}
  jobs:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  uncovered:
    exit: 1
    stdout: ''
    stderr: |
      sudo: a password is required
  scheduler: {exit: 0, stdout: "active\n"}
