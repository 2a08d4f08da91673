about: jobs have missed Thursday and the first of the month, and one is disabled
origin: written
now: '2026-12-24T15:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-12-23 03:00:00 INFO: Finished Backup of VM 101 (00:00:52)
      /var/log/vzdump/qemu-102.log:2026-11-01 03:00:00 INFO: Finished Backup of VM 102 (00:00:52)
      /var/log/vzdump/qemu-103.log:2026-12-21 03:00:00 INFO: Finished Backup of VM 103 (00:00:52)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 1800 1797994800 qemu-101.log
      -rw-r--r-- 1 0 0 1800 1793502000 qemu-102.log
      -rw-r--r-- 1 0 0 1800 1797822000 qemu-103.log
  jobs:
    exit: 0
    stdout: |
      [{"schedule": "mon..fri 02:30", "vmid": "101"},
       {"schedule": "monthly", "vmid": "102"},
       {"schedule": "weekly", "vmid": "103", "enabled": 0}]
  machines: {status: absent}
  containers: {status: absent}
