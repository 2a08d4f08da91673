state: drift
summary: "1 missing: -nginx.service"
metrics:
  failed: 0.0
  flapping: 0.0
diff:
  - "--- refs: units"
  - "-nginx.service"
  - "# 3 lines are the same"
valid_until: "2026-12-02T08:00:00Z"
