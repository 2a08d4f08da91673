state: crit
summary: "memory 98% used, 585.9 MiB left"
metrics:
  memory: 0.9756928391590306
  left: 614400000.0
host_columns: {memory: 0.975692839159031}
