about: a virtual machine has the number of a former container, whose log and archive are still there
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/lxc-101.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 101 (00:01:02)
      /var/log/vzdump/lxc-102.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 102 (00:01:02)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795312800 lxc-101.log
      -rw-r--r-- 1 0 0 912 1795312800 lxc-102.log
  dumps:
    exit: 0
    stdout: |
      total 9
      -rw-r--r-- 1 0 0 731906048 1795312800 vzdump-lxc-101-2026_11_22-02_00_00.tar.zst
      -rw-r--r-- 1 0 0 731906048 1795312800 vzdump-lxc-102-2026_11_22-02_00_00.tar.zst
      -rw-r--r-- 1 0 0 931906048 1795320000 vzdump-qemu-102-2026_11_22-04_00_00.vma.zst
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "uptime": 3600}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 102, "uptime": 777600}]
