about: leftover locks keep two containers down; the long backup of a stopped machine is fine
origin: written
now: '2026-11-22T07:00:00Z'
params: {proxmox_guests: [310]}
previous: {held_since: {"301": 1795312800, "310": 1795312800}}
samples:
  machines:
    exit: 0
    stdout: |
      [{"vmid": 301, "name": "app301", "status": "running", "lock": "backup", "qmpstatus": "prelaunch"}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 310, "name": "app310", "status": "stopped", "lock": "backup"},
       {"vmid": 311, "name": "app311", "status": "stopped", "lock": "snapshot"}]
  configs:
    status: absent
  onboot:
    exit: 0
    stdout: |
      /etc/pve/lxc/311.conf:memory: 1024
      /etc/pve/lxc/311.conf:onboot: 1
