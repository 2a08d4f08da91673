about: only the dataset that is empty and should be mounted is an alarm
origin: written                                   # zfs-list(8), zfsprops(7)
now: '2026-11-22T07:00:00Z'
samples:
  snapshots:
    exit: 0
    stdout: "tank@auto-2026-11-22\t1795312800\t0\n\
      tank/data@auto-2026-11-22\t1795312800\t0\n\
      tank/new@auto-2026-11-22\t1795312800\t0\n\
      tank/replica@auto-2026-11-22\t1795312800\t0\n\
      tank/spare@auto-2026-11-22\t1795312800\t0\n"
  datasets:
    exit: 0
    stdout: "tank\t98304\tno\ton\toff\t/tank\n\
      tank/data\t98304\tno\ton\toff\t/srv/data\n\
      tank/new\t98304\tyes\ton\toff\t/tank/new\n\
      tank/replica\t9000000000\tno\ton\toff\t/tank/replica\n\
      tank/spare\t98304\tno\ton\toff\tnone\n"
