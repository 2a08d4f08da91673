about: only root may open /dev/zfs
origin: written
now: '2026-11-22T07:00:00Z'
samples:
  snapshots:
    exit: 1
    stderr: |
      Permission denied the ZFS utilities must be run as root.
