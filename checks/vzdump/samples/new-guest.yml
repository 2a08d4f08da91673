about: a new guest, a template and a scratch guest have no backup
origin: written
now: '2026-11-22T07:00:00Z'
params: {proxmox_not_backed_up: [310]}
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-301.log:2026-11-22 06:50:00 INFO: creating Proxmox Backup Server archive 'vm/301/2026-11-22T06:50:00Z'
      /var/log/vzdump/qemu-301.log:2026-11-22 06:50:00 INFO: Finished Backup of VM 301 (00:00:09)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795330200 qemu-301.log
  dumps:
    exit: 0
    stdout: |
      total 0
  machines:
    exit: 0
    stdout: |
      [{"vmid": 301, "uptime": 777600},
       {"vmid": 900, "template": 1}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 310, "uptime": 777600},
       {"vmid": 311, "uptime": 3600}]
