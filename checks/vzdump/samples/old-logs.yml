about: old logs of removed guests, of a reused id and of a template
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 101 (00:01:02)
      /var/log/vzdump/lxc-101.log:2026-10-13 07:00:00 ERROR: Backup of VM 101 failed - interrupted by signal
      /var/log/vzdump/qemu-120.log:2026-11-13 07:00:00 INFO: Finished Backup of VM 120 (00:01:02)
      /var/log/vzdump/lxc-121.log:2026-11-13 07:00:00 ERROR: Backup of VM 121 failed - interrupted by signal
      /var/log/vzdump/qemu-900.log:2026-08-24 07:00:00 INFO: Finished Backup of VM 900 (00:01:02)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795312800 qemu-101.log
      -rw-r--r-- 1 0 0 912 1791874800 lxc-101.log
      -rw-r--r-- 1 0 0 912 1794553200 qemu-120.log
      -rw-r--r-- 1 0 0 912 1794553200 lxc-121.log
      -rw-r--r-- 1 0 0 912 1787554800 qemu-900.log
  dumps:
    exit: 0
    stdout: |
      total 0
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running"},
       {"vmid": 900, "name": "app900", "status": "stopped", "template": 1}]
  containers:
    exit: 0
    stdout: |
      []
