state: warn
summary: "memory 91% used, 2 GiB left"
metrics:
  memory: 0.914924937056607
  left: 2150400000.0
