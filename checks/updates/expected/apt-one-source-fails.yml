state: warn
summary: "no package list from https://enterprise.proxmox.com/debian/pve bookworm: its updates are missing, see apt-get update"
metrics:
  updates: 0.0
  security: 0.0
valid_until: "2026-12-23T20:53:21Z"
