about: the newest archive is much smaller
origin: written
now: '2026-12-25T09:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-12-25 03:00:00 INFO: Finished Backup of VM 101 (00:00:52)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 1800 1798167600 qemu-101.log
  jobs:
    exit: 0
    stdout: |
      [{"schedule": "02:30", "vmid": "101"}]
  dumps:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 8000000000 1798081200 vzdump-qemu-101-2026_12_24-03_00_00.vma.zst
      -rw-r--r-- 1 0 0 9000000 1798167600 vzdump-qemu-101-2026_12_25-03_00_00.vma.zst
  machines: {status: absent}
  containers: {status: absent}
