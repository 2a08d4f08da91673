about: the log is not readable
origin: written
now: "2026-11-22T01:00:00Z"
samples:
  upgrades:
    exit: 2
    stdout: ""
    stderr: |
      grep: /var/log/dpkg.log: Permission denied
  zone:
    exit: 0
    stdout: |
      +0100
