about: one of two pools was not imported
origin: written
now: '2026-11-22T07:00:00Z'
params:
  zfs_datasets:
  - tank/data
samples:
  snapshots:
    exit: 0
    stdout: "tank/data@auto-2026-11-21\t1795226400\t1048576\ntank/data@auto-2026-11-22\t1795312800\t0\ntank/vm@auto-2026-11-22\t\
      1795312800\t8192\n"
previous:
  pools:
  - tank
  - vault
