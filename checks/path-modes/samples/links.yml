about: on Proxmox VE, authorized_keys is a link into /etc/pve/priv; grub.cfg is a link too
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
      700:root:root:/root/.ssh
      777:root:root:/root/.ssh/authorized_keys
      777:root:root:/boot/grub/grub.cfg
  targets:
    exit: 0
    stdout: |
      600:root:root:/boot/grub/grub.cfg
