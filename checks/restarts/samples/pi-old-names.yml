about: the same with the kernel names of older releases
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.6
      NEEDRESTART-KCUR: 6.1.21+
      NEEDRESTART-KEXP: 6.1.21-v8+
      NEEDRESTART-KSTA: 3
  mark:
    status: absent
  kernel:
    exit: 0
    stdout: |
      6.1.21+
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.21+
      /lib/modules/6.1.21-v8+
      /lib/modules/6.1.21-v7l+
  dnf:
    status: absent
  container:
    status: absent
