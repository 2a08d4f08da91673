state: crit
summary: "95% full"
metrics:
  used: 0.95
  free: 50000000000.0
