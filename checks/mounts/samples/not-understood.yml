about: findmnt uses other keys
origin: written
now: '2026-11-22T06:16:18Z'
samples:
  findmnt:
    exit: 0
    stdout: |
      {"filesystems": [{"TARGET": "/"}]}
  proc:
    exit: 0
    stdout: |
      /dev/sda2 / ext4 rw,relatime,errors=remount-ro 0 0
      proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0
      tmpfs /run tmpfs rw,nosuid,nodev,size=1619204k,mode=755 0 0
      /dev/mapper/vg0-srv /srv xfs rw,relatime,attr2 0 0
      /dev/sda1 /boot/efi vfat rw,relatime,fmask=0077 0 0
      nas.home.example:/export/backup /mnt/backup nfs4 rw,relatime,vers=4.2 0 0
  fstab:
    exit: 0
    stdout: ''
