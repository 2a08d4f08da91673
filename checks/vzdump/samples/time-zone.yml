about: Friday's backup was made on Thursday in UTC
origin: written
now: '2026-12-27T15:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-12-25 01:00:00 INFO: Finished Backup of VM 101 (00:00:52)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 1800 1798146000 qemu-101.log
  jobs:
    exit: 0
    stdout: |
      [{"schedule": "mon..fri 01:00", "vmid": "101"}]
  machines: {status: absent}
  containers: {status: absent}
