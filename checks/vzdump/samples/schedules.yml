about: on Sunday, jobs for working days, months and a pool are on time
origin: written
now: '2026-12-27T15:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-12-25 03:00:00 INFO: Finished Backup of VM 101 (00:00:52)
      /var/log/vzdump/qemu-102.log:2026-12-01 03:00:00 INFO: Finished Backup of VM 102 (00:00:52)
      /var/log/vzdump/qemu-103.log:2026-12-05 03:00:00 INFO: Finished Backup of VM 103 (00:00:52)
      /var/log/vzdump/qemu-104.log:2026-12-15 03:00:00 INFO: Finished Backup of VM 104 (00:00:52)
      /var/log/vzdump/qemu-105.log:2026-12-21 03:00:00 INFO: Finished Backup of VM 105 (00:00:52)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 1800 1798167600 qemu-101.log
      -rw-r--r-- 1 0 0 1800 1796094000 qemu-102.log
      -rw-r--r-- 1 0 0 1800 1796439600 qemu-103.log
      -rw-r--r-- 1 0 0 1800 1797303600 qemu-104.log
      -rw-r--r-- 1 0 0 1800 1797822000 qemu-105.log
  jobs:
    exit: 0
    stdout: |
      [{"schedule": "mon..fri 02:30", "vmid": "101"},
       {"schedule": "monthly", "vmid": "102"},
       {"schedule": "sat *-1..7 02:00", "vmid": "103"},
       {"schedule": "*-*-1,15 02:00", "vmid": "104"},
       {"schedule": "weekly", "pool": "lab"}]
  pools:
    exit: 0
    stdout: |
      pool:lab::105::
  machines: {status: absent}
  containers: {status: absent}
