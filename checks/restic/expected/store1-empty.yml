state: crit
summary: "/tmp/empty: the repository has no snapshots"
host_columns:
  backup: never
metrics:
  snapshots: 0.0
