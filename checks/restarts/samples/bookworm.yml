about: needrestart 3.6 on Debian 12, with four services that use old libraries and a new kernel
origin: made
now: "2026-11-22T06:37:28Z"
samples:
  needrestart:
    exit: 0
    stdout: |
      NEEDRESTART-VER: 3.6
      NEEDRESTART-KCUR: 6.18.44-custom
      NEEDRESTART-KEXP: 6.12.117+deb12-rt-amd64
      NEEDRESTART-KSTA: 3
      NEEDRESTART-UCSTA: 1
      NEEDRESTART-UCCUR: 0x0001
      NEEDRESTART-UCEXP: 
      NEEDRESTART-SVC: dnsmasq
      NEEDRESTART-SVC: docker
      NEEDRESTART-SVC: nginx
      NEEDRESTART-SVC: unbound
    stderr: |
      readline() on closed filehandle HENV at /usr/sbin/needrestart line 79.
      Use of uninitialized value in unpack at /usr/sbin/needrestart line 79.
      Use of uninitialized value $ucode_vars{"AVAIL"} in concatenation (.) or string at /usr/sbin/needrestart line 952.
  mark:
    exit: 1
    stdout: ""
    stderr: |
      /usr/bin/find: '/run/reboot-required': No such file or directory
      /usr/bin/find: '/run/reboot-required.pkgs': No such file or directory
  kernel:
    exit: 0
    stdout: |
      6.1.0-38-amd64
  modules:
    exit: 0
    stdout: |
      /lib/modules/6.1.0-38-amd64
      /lib/modules/6.1.0-9-amd64
  dnf:
    status: absent
