about: sshd_config is a link to a file that everybody can write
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
    stdout: ''
  system:
    exit: 0
    stdout: |
      777:root:root:/etc/ssh/sshd_config
  targets:
    exit: 0
    stdout: |
      666:root:root:/etc/ssh/sshd_config
