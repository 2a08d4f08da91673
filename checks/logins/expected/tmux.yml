state: drift
summary: "2 not in the reference: +vera ::1; +vera local"
metrics:
  users: 0.0
  failed: 0.0
diff:
  - "--- refs: logins"
  - "+vera ::1"
  - "+vera local"
  - "# 1 lines are the same"
