about: sudo has no rule for the commands yet
origin: written
now: "2026-11-22T06:40:00Z"
samples:
  denied:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  pam:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  su:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  alive:
    exit: 1
    stdout: ""
    stderr: |
      sudo: a password is required
  authlog:
    status: absent
  secure:
    status: absent
  sudo_rs:
    status: absent
