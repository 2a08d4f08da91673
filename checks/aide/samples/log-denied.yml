about: the account may not read the log
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  log:
    exit: 1
    stderr: 'cat: /var/log/aide/aide.log: Permission denied'
  check:
    status: absent
