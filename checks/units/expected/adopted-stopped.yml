state: drift
summary: "2 missing: -nginx.service; -wg-quick@wg0.service"
metrics:
  failed: 0.0
  flapping: 0.0
diff:
  - "--- refs: units"
  - "-nginx.service"
  - "-wg-quick@wg0.service"
  - "# 2 lines are the same"
valid_until: "2026-12-02T08:00:00Z"
