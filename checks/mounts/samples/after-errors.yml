about: a database's disk, and the disk behind an LXC guest's bind mount, became read-only
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  findmnt:
    exit: 0
    stdout: |
      {"filesystems": [
        {"target": "/", "source": "/dev/vda1", "fstype": "btrfs", "options": "rw", "vfs-options": "rw"},
        {"target": "/var/lib/mysql", "source": "/dev/vdc", "fstype": "ext4", "options": "ro", "vfs-options": "rw"},
        {"target": "/mnt/photos", "source": "/dev/sdd1[/photos]", "fstype": "ext4", "options": "ro", "vfs-options": "rw"}]}
  proc:
    exit: 0
    stdout: |
      /dev/vda1 / btrfs rw 0 0
  fstab:
    exit: 0
    stdout: |
      /dev/vdc /var/lib/mysql ext4 defaults 0 2
