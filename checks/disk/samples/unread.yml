about: a row of df lacks its figures
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  df:
    exit: 0
    stdout: |
      Filesystem Type 1024-blocks Used Available Capacity Mounted on
      /dev/vda ext4 1000 300 700 30% /
      nas:/share nfs4
  inodes:
    exit: 0
    stdout: |
      Filesystem Type Inodes IUsed IFree IUse% Mounted on
      /dev/vda ext4 100 10 90 10% /
