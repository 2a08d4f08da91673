about: a mount point in disk_limits is misspelt
origin: written
now: '2026-11-22T06:00:00Z'
params:
  disk_limits:
    /dta: 60
samples:
  df:
    exit: 0
    stdout: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/vdb ext4 1000 700 300 70% /data
  inodes:
    exit: 0
    stdout: |
      Filesystem Type Inodes IUsed IFree IUse% Mounted on
      /dev/vdb ext4 100 10 90 10% /data
