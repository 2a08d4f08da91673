state: crit
summary: "memory 96% used, 2.5 GiB left"
metrics:
  memory: 0.9599461095325377
  left: 2699748352.0
