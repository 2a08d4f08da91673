about: a step removes the running kernel
origin: written
step: {package: proxmox-kernel-6.8.12-4-pve-signed, do: remove}
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    tzdata installed
  'apt-get *--simulate*': |
    Remv proxmox-kernel-6.8.12-4-pve-signed [6.8.12-4]
  'uname -r': 6.8.12-4-pve
review: |
  opsdeck: a:proxmox-kernel-6.8.12-4-pve-signed: proxmox-kernel-6.8.12-4-pve-signed is the running kernel: boot another one first
