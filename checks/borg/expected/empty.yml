state: crit
summary: the repository has no archives
metrics:
  archives: 0.0
host_columns: {backup: never}
