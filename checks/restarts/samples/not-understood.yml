about: uname prints something else
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mark:
    exit: 1
    stdout: ''
  kernel:
    exit: 0
    stdout: |
      usage: uname
  modules:
    exit: 0
    stdout: ''
  needrestart:
    status: absent
  pin:
    status: absent
  next_pin:
    status: absent
  grub:
    status: absent
  dnf:
    status: absent
  container:
    status: absent
