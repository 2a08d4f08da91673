about: the backup disk is not mounted
origin: written
now: '2026-11-22T07:00:00Z'
params:
  vzdump_dir: /mnt/backup/dump
samples:
  log:
    exit: 0
    stdout: |
      /var/log/vzdump/qemu-101.log:2026-11-22 02:00:00 INFO: Finished Backup of VM 101 (00:01:02)
  logs:
    exit: 0
    stdout: |
      total 8
      -rw-r--r-- 1 0 0 912 1795312800 qemu-101.log
  dumps:
    exit: 2
    stderr: |
      /usr/bin/ls: cannot access '/mnt/backup/dump': No such file or directory
  machines:
    exit: 0
    stdout: |
      [{"vmid": 101, "name": "app101", "status": "running"}]
  containers:
    exit: 0
    stdout: |
      []
