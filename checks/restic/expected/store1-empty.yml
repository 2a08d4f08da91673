state: crit
summary: the repository has no snapshots
metrics:
  snapshots: 0.0
host_columns: {backup: never}
