about: a later build has more numbers before the name of the distribution
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mark:
    exit: 1
    stdout: ''
  kernel:
    exit: 0
    stdout: |
      5.14.0-427.el9.x86_64
  modules:
    exit: 0
    stdout: |
      /lib/modules/5.14.0-427.el9.x86_64
      /lib/modules/5.14.0-427.13.1.el9_4.x86_64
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
