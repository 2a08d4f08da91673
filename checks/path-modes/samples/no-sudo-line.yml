about: sudo has no rule for the commands yet
origin: written
now: "2026-11-22T06:41:11Z"
samples:
  targets:
    exit: 0
    stdout: |
      644:root:root:/etc/passwd
  system:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  paths:
    status: absent
  open:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  writable:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
