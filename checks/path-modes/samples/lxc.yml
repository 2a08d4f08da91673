about: root of an unprivileged container cannot read lost+found
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  system:
    exit: 0
    stdout: |
      644:root:root:/etc/passwd
      644:root:root:/etc/group
  paths:
    each: []
  open:
    exit: 0
    stdout: ''
  writable:
    exit: 1
    stdout: ''
    stderr: |
      /usr/bin/find: '/usr/local/lost+found': Permission denied
