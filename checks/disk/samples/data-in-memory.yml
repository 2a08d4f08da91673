about: a tmpfs for data is the fullest
origin: written
now: "2026-12-29T03:30:00Z"
samples:
  df:
    exit: 0
    stdout: |
      Filesystem Type  1024-blocks     Used Available Capacity Mounted on
      /dev/vda   ext4    264212084 18636284  81700904      19% /
      tmpfs      tmpfs       65536    54712     10824      84% /srv/data
  inodes:
    exit: 0
    stdout: |
      Filesystem Type    Inodes  IUsed    IFree IUse% Mounted on
      /dev/vda   ext4  16777216 402113 16375103    3% /
      tmpfs      tmpfs  3085510      9  3085501    1% /srv/data
