about: root of an unprivileged container cannot read lost+found
origin: written
now: '2026-11-22T06:00:00Z'
reference:
  suid: |
    4755 root root /usr/bin/su
samples:
  files:
    exit: 1
    stdout: |
      1312 72 -rwsr-xr-x 1 root root 72000 Mar 23 2026 /usr/bin/su
    stderr: |
      /usr/bin/find: '/lost+found': Permission denied
  more:
    each: []
  capabilities:
    status: absent
