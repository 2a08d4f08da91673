about: Proxmox gives authorized_keys the mode 0700 when it creates a container
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  system:
    exit: 0
    stdout: |
      644:root:root:/etc/passwd
      700:root:root:/root/.ssh
      700:root:root:/root/.ssh/authorized_keys
  paths:
    each: []
  open:
    exit: 0
    stdout: ''
  writable:
    exit: 0
    stdout: ''
