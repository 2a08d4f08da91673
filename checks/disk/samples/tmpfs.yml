about: one tmpfs has no space and one no inodes; credentials are full by design
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  df:
    exit: 0
    stdout: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/vda1 ext4 8000000 2000000 6000000 25% /
      tmpfs tmpfs 65536 65000 536 100% /dev/shm
      tmpfs tmpfs 400000 4000 396000 1% /run
      tmpfs tmpfs 4 4 0 100% /run/credentials/app.service
  inodes:
    exit: 0
    stdout: |
      Filesystem Type Inodes IUsed IFree IUse% Mounted on
      /dev/vda1 ext4 500000 50000 450000 10% /
      tmpfs tmpfs 8000 8000 0 100% /run
