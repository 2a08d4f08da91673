about: ZFS is installed, but no schedule has ever made a snapshot
origin: written
now: '2026-12-25T07:00:00Z'
samples:
  snapshots: {exit: 0, stdout: ''}
