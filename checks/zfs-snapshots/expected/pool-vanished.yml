state: crit
summary: "all snapshots of vault have vanished: import the pool, or add it to zfs_snapshot_ignore"
