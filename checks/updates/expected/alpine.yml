state: ok
summary: "1 update available: busybox-1.36.1-r29"
metrics:
  updates: 1.0
  security: 0.0
valid_until: "2026-12-02T06:40:00Z"
host_columns: {updates: 1}
