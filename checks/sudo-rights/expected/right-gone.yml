state: drift
summary: "1 missing: -backup (root) NOPASSWD /usr/bin/restic snapshots"
metrics:
  rights: 7.0
diff:
  - "--- refs: sudo-rights"
  - "-backup (root) NOPASSWD /usr/bin/restic snapshots"
  - "# 7 lines are the same"
