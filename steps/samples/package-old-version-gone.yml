about: the archive no longer has the installed version of a boot loader, whose script asks for a reboot
origin: written
step: {package: grub-common, do: upgrade}
files:
  /run/reboot-required: ''
  /var/lib/dpkg/info/grub-common.postinst: touch /run/reboot-required
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    grub-common installed
  'apt-get *--simulate*': |
    Inst grub-common [2.06-13] (2.06-13+deb12u1 Debian:12.12/oldstable [amd64])
    Conf grub-common (2.06-13+deb12u1 Debian:12.12/oldstable [amd64])
  'apt-cache madison *': |
    grub-common | 2.06-13+deb12u1 | http://deb.debian.org/debian bookworm/main amd64 Packages
  'apt-mark showhold': ''
  'dpkg-query -W -f ${Conffiles}*': ''
review: |
  removed: grub-common 2.06-13
  added: grub-common 2.06-13+deb12u1
  warn old-versions-lost: NO ROLLBACK: neither the host nor the archive has the files of grub-common=2.06-13
  warn reboot-pending: the host already needs a reboot
  warn may-need-reboot: a reboot may be needed for grub-common
