state: crit
summary: "/srv/borg: the repository has no archives"
host_columns:
  backup: never
metrics:
  archives: 0.0
