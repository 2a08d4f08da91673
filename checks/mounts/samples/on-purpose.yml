about: a replica, a snapshot, a bind mount, a share and an LXC mount point that are meant to be read-only
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  findmnt:
    exit: 0
    stdout: |
      {"filesystems": [
        {"target": "/", "source": "/dev/vda1", "fstype": "btrfs", "options": "rw", "vfs-options": "rw"},
        {"target": "/tank/replica", "source": "tank/replica", "fstype": "zfs", "options": "ro", "vfs-options": "rw"},
        {"target": "/tank/.zfs/snapshot/monday", "source": "tank@monday", "fstype": "zfs", "options": "ro", "vfs-options": "ro"},
        {"target": "/gnu/store", "source": "/dev/vda1[/gnu/store]", "fstype": "btrfs", "options": "ro", "vfs-options": "ro"},
        {"target": "/net/films", "source": "nas:/films", "fstype": "nfs4", "options": "ro", "vfs-options": "ro"},
        {"target": "/mnt/archive", "source": "/dev/loop3", "fstype": "ext4", "options": "ro", "vfs-options": "ro"}]}
  proc:
    exit: 0
    stdout: |
      /dev/vda1 / btrfs rw 0 0
  fstab:
    exit: 0
    stdout: |
      /dev/vda1 / btrfs defaults 0 0
