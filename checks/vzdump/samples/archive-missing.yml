about: one of two archives was deleted
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:00 INFO: creating vzdump archive '/var/lib/vz/dump/vzdump-qemu-101-2026_11_22-02_00_00.vma.zst'
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 101 (00:01:02)
      /var/log/vzdump/qemu-102.log:2026-11-22 02:00:00 INFO: creating vzdump archive '/var/lib/vz/dump/vzdump-qemu-102-2026_11_22-02_00_00.vma.zst'
      /var/log/vzdump/qemu-102.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 102 (00:01:02)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795312800 qemu-101.log
      -rw-r--r-- 1 0 0 912 1795312800 qemu-102.log
  dumps:
    exit: 0
    stdout: |
      total 9
      -rw-r--r-- 1 0 0 731906048 1795312800 vzdump-qemu-102-2026_11_22-02_00_00.vma.zst
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running"},
       {"vmid": 102, "name": "app102", "status": "running"}]
  containers:
    exit: 0
    stdout: |
      []
