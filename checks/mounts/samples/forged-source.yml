about: an account names a read-only disk as the source of a FUSE mount, and covers another disk
origin: made
now: '2026-12-31T08:04:48Z'
samples:
  findmnt:
    status: absent
  proc:
    exit: 0
    stdout: |
      /dev/loop0 /mnt/db ext4 ro,relatime 0 0
      /dev/loop1 /mnt/own ext4 rw,relatime 0 0
      /dev/loop0 /tmp/fake fuse rw,nosuid,nodev,relatime,user_id=1003,group_id=1004 0 0
      /dev/loop0 /mnt/own fuse rw,nosuid,nodev,relatime,user_id=1003,group_id=1004 0 0
  fstab:
    exit: 0
    stdout: |
      /root/db /mnt/db ext4 loop 0 0
      /root/own /mnt/own ext4 loop 0 0
  probe:
    status: absent
