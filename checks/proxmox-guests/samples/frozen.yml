about: frozen, crashed, paused and hibernated machines
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running", "qmpstatus": "io-error", "lock": "backup"},
       {"vmid": 102, "name": "app102", "status": "running", "qmpstatus": "internal-error"},
       {"vmid": 103, "name": "app103", "status": "running", "qmpstatus": "paused"},
       {"vmid": 104, "name": "app104", "status": "stopped", "qmpstatus": "stopped", "lock": "suspended"}]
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
