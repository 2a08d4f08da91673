about: a stopped machine is backed up, another is paused for a snapshot
origin: written
now: '2026-11-22T07:00:00Z'
params:
  proxmox_guests:
  - 104
samples:
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running", "qmpstatus": "prelaunch", "lock": "backup"},
       {"vmid": 104, "name": "app104", "status": "running", "qmpstatus": "paused", "lock": "snapshot"}]
  containers:
    exit: 0
    stdout: |
      []
  configs:
    status: absent
  onboot:
    exit: 0
    stdout: |
      /etc/pve/qemu-server/104.conf:memory: 2048
      /etc/pve/qemu-server/104.conf:onboot: 1
