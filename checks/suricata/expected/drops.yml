state: crit
summary: "more than 10% of the packets are dropped"
metrics:
  dropped: 0.23076923076923078
  packets: 91000.0
  alerts: 0.0
valid_until: "2026-11-22T06:37:17Z"
