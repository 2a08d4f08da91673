state: ok
summary: "running, less than 1% dropped, no critical or warning alerts"
items:
  - name: OPSDECK lab metrics page
    state: ok
    text: "severity 1, blocked, from 127.0.0.1"
metrics:
  dropped: 0.0
  packets: 48.0
  alerts: 1.0
valid_until: "2026-11-22T06:37:17Z"
