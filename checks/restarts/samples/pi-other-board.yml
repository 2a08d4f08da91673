about: needrestart expects the kernel of another board
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.6
      NEEDRESTART-KCUR: 6.6.51+rpt-rpi-v7
      NEEDRESTART-KEXP: 6.6.51+rpt-rpi-v8
      NEEDRESTART-KSTA: 3
  mark:
    status: absent
  kernel:
    exit: 0
    stdout: |
      6.6.51+rpt-rpi-v7
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.6.51+rpt-rpi-v7
      /lib/modules/6.6.51+rpt-rpi-v8
  dnf:
    status: absent
  container:
    status: absent
