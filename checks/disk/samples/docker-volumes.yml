about: Docker's volumes have a disk of their own; a layer does not count
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  df:
    exit: 0
    stdout: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/vda1 ext4 8000000 2000000 6000000 25% /
      /dev/vdb xfs 1000000 990000 10000 99% /var/lib/docker/volumes
      tank/l zfs 1000 990 10 99% /var/lib/docker/zfs/graph/3fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa93fa9
  inodes:
    exit: 0
    stdout: |
      Filesystem Type Inodes IUsed IFree IUse% Mounted on
      /dev/vda1 ext4 500000 50000 450000 10% /
