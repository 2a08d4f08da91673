state: warn
summary: "85% full"
metrics:
  used: 0.85
  free: 150000000000.0
