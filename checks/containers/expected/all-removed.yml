state: warn
summary: all containers are gone
metrics:
  containers: 0.0
  running: 0.0
