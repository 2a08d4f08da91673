about: a step removes the kernel that GRUB starts by its name
origin: written
step: {package: proxmox-kernel-6.8.12-4-pve-signed, do: remove}
files:
  /etc/default/grub.d/pin.cfg: GRUB_DEFAULT="gnulinux-advanced-1a>gnulinux-6.8.12-4-pve-advanced-1a"
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Remv proxmox-kernel-6.8.12-4-pve-signed [6.8.12-4]
review: |
  opsdeck: a:proxmox-kernel-6.8.12-4-pve-signed: proxmox-kernel-6.8.12-4-pve-signed is pinned for the next boot: remove the pin first
