about: authorized_keys is a file with the mode of a link
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  paths:
    each: []
  open:
    exit: 0
    stdout: ''
  writable:
    exit: 0
    stdout: |
      /root/.ssh/authorized_keys
  system:
    exit: 0
    stdout: |
      777:root:root:/root/.ssh/authorized_keys
