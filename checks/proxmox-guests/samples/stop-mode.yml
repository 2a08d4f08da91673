about: a backup has stopped a container that must run
origin: written
now: '2026-11-22T07:00:00Z'
params: {proxmox_guests: [310]}
samples:
  machines:
    exit: 0
    stdout: |
      []
  containers:
    exit: 0
    stdout: |
      [{"vmid": 310, "name": "app310", "status": "stopped", "lock": "backup"}]
  configs:
    status: absent
  onboot:
    exit: 0
    stdout: |
      /etc/pve/lxc/310.conf:memory: 1024
      /etc/pve/lxc/310.conf:onboot: 1
