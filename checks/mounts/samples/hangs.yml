about: one share hangs, and another has a stale handle
origin: written
now: "2026-11-22T06:16:18Z"
samples:
  findmnt:
    status: absent
  proc:
    exit: 0
    stdout: |
      /dev/sda2 / ext4 rw,relatime 0 0
      nas.home.example:/films /mnt/old\040films nfs4 rw,relatime,hard 0 0
      nas.home.example:/music /mnt/music nfs4 rw,relatime,hard 0 0
  fstab:
    exit: 0
    stdout: |
      /dev/sda2 / ext4 defaults 0 1
  probe:
    exit: 0
    stdout: |
      /mnt/music does not work: Stale file handle
      /mnt/old\040films hangs: it does not answer
