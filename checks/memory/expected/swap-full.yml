state: warn
summary: "93% of 3.8 GiB swap used"
metrics:
  memory: 0.8341172392704546
  left: 4192935936.0
  swap: 0.925
