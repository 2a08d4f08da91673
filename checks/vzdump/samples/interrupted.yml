about: one backup was killed, one is still running, one left an empty log
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:00 INFO: Starting Backup of VM 101 (qemu)
      /var/log/vzdump/lxc-110.log:2026-11-22 05:00:00 INFO: Starting Backup of VM 110 (lxc)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795312800 qemu-101.log
      -rw-r--r-- 1 0 0 912 1795323600 lxc-110.log
      -rw-r--r-- 1 0 0 912 1795327200 qemu-102.log
  dumps:
    exit: 0
    stdout: |
      total 0
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running"},
       {"vmid": 102, "name": "app102", "status": "running"}]
  containers:
    exit: 0
    stdout: |
      [{"vmid": 110, "name": "app110", "status": "running", "lock": "backup"}]
