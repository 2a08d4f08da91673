state: ok
summary: "running, less than 1% dropped, no critical or warning alerts"
metrics:
  dropped: 0.0
  packets: 48.0
  alerts: 0.0
valid_until: "2026-11-22T06:37:17Z"
