about: ls is missing
origin: written
now: "2026-11-22T01:00:00Z"
params:
  name: web1
  opsdeck_unchosen:
    - {name: unbound, tag: unbound, paths: [/usr/sbin/unbound]}
    - {name: proxmox-auth, tag: proxmox, paths: [/usr/bin/pvesh, /usr/sbin/proxmox-backup-manager]}
    - {name: proxmox-nodes, tag: proxmox, paths: [/usr/bin/pvesh]}
    - {name: proxmox-tasks, tag: proxmox, paths: [/usr/bin/pvesh]}
samples:
  paths:
    exit: 127
    stdout: ""
  jobs:
    exit: 1
    stdout: ""
