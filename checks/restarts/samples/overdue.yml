about: a reboot has waited for eight days
origin: written
now: "2026-11-22T06:37:28Z"
previous: {needs: [{name: reboot, since: 1794600000}]}
samples:
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.5
      NEEDRESTART-KCUR: 6.1.0-38-amd64
      NEEDRESTART-KEXP: 6.1.0-40-amd64
      NEEDRESTART-KSTA: 3
      NEEDRESTART-UCSTA: 2
      NEEDRESTART-UCCUR: 0x0a
      NEEDRESTART-UCEXP: 0x0b
  mark:
    exit: 0
    stdout: |
      /run/reboot-required
      /run/reboot-required.pkgs
  kernel:
    exit: 0
    stdout: |
      6.1.0-38-amd64
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.0-38-amd64
      /lib/modules/6.1.0-9-amd64
      /lib/modules/6.1.0-40-amd64
  dnf:
    status: absent
