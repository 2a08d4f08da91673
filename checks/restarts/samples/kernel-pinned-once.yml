about: a pin for the next boot overrides the lasting one
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mark:
    exit: 1
    stdout: ''
  kernel:
    exit: 0
    stdout: |
      6.8.12-9-pve
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.8.12-9-pve
      /lib/modules/6.8.12-15-pve
  pin:
    exit: 0
    stdout: |
      6.8.12-9-pve
  next_pin:
    exit: 0
    stdout: |
      6.8.12-15-pve
  needrestart:
    status: absent
  grub:
    status: absent
  dnf:
    status: absent
  container:
    status: absent
