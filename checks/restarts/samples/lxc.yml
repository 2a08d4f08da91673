about: an LXC guest has a kernel package that it never boots
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  needrestart:
    status: absent
  mark:
    status: absent
  kernel:
    exit: 0
    stdout: |
      6.8.12-9-pve
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.0-40-amd64
  dnf:
    status: absent
  container:
    exit: 0
    stdout: |
      lxc
