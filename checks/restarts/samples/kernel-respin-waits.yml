about: a second build of the running version is installed
origin: written
now: '2026-11-22T06:40:00Z'
samples:
  mark:
    exit: 1
    stdout: ''
  kernel:
    exit: 0
    stdout: |
      6.12.90+deb13-amd64
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.12.90+deb13-amd64
      /lib/modules/6.12.90+deb13.1-amd64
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
