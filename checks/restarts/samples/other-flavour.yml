about: the same kernel is installed in two flavours
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.6
      NEEDRESTART-KCUR: 6.1.0-40-amd64
      NEEDRESTART-KEXP: 6.1.0-40-rt-amd64
      NEEDRESTART-KSTA: 3
  mark:
    status: absent
  kernel:
    exit: 0
    stdout: |
      6.1.0-40-amd64
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.0-40-amd64
      /lib/modules/6.1.0-40-rt-amd64
  dnf:
    status: absent
  container:
    status: absent
