about: a pool on a removable disk is away
origin: written
now: '2026-11-22T07:00:00Z'
params:
  zfs_snapshot_ignore:
  - vault
samples:
  snapshots:
    exit: 0
    stdout: "tank/data@auto-2026-11-21\t1795226400\t1048576\ntank/data@auto-2026-11-22\t1795312800\t0\ntank/vm@auto-2026-11-22\t\
      1795312800\t8192\n"
previous:
  pools:
  - tank
  - vault
