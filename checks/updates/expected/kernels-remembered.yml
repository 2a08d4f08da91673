state: ok
summary: no updates available
items:
  - {name: proxmox-kernel-6.8.12-1-pve-signed, state: ok, text: ""}
