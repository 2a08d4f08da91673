about: needrestart knows nothing of the pin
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
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.6
      NEEDRESTART-KCUR: 6.8.12-9-pve
      NEEDRESTART-KEXP: 6.8.12-15-pve
      NEEDRESTART-KSTA: 3
  next_pin:
    status: absent
  grub:
    status: absent
  dnf:
    status: absent
  container:
    status: absent
