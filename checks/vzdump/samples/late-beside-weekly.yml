about: the guest of a daily job is late, beside a weekly job
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-12-22 03:00:00 INFO: Starting Backup of VM 101 (qemu)
      /var/log/vzdump/qemu-101.log:2026-12-22 03:00:00 INFO: creating Proxmox Backup Server archive 'vm/101/2026-12-22T03:00:00Z'
      /var/log/vzdump/qemu-101.log:2026-12-22 03:00:00 INFO: Finished Backup of VM 101 (00:00:52)
      /var/log/vzdump/qemu-102.log:2026-12-25 03:00:00 INFO: Starting Backup of VM 102 (qemu)
      /var/log/vzdump/qemu-102.log:2026-12-25 03:00:00 INFO: creating Proxmox Backup Server archive 'vm/102/2026-12-25T03:00:00Z'
      /var/log/vzdump/qemu-102.log:2026-12-25 03:00:00 INFO: Finished Backup of VM 102 (00:00:52)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 1800 1797908452 qemu-101.log
      -rw-r--r-- 1 0 0 1800 1798167652 qemu-102.log
  dumps:
    exit: 0
    stdout: |
      total 0
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "vm101", "status": "running", "uptime": 4000000, "type": "qemu", "node": "n1"},
       {"vmid": 102, "name": "vm102", "status": "running", "uptime": 4000000, "type": "qemu", "node": "n1"}]
  containers:
    exit: 0
    stdout: |
      []
  jobs:
    exit: 0
    stdout: |
      [{"id": "backup-20677a31", "type": "vzdump", "enabled": 1, "schedule": "03:00", "storage": "pbs", "vmid": "101", "next-run": 1798254000},
       {"id": "backup-c2411c05", "type": "vzdump", "enabled": 1, "schedule": "fri 03:00", "storage": "pbs", "vmid": "102", "next-run": 1798772400}]
