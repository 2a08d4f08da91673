state: warn
summary: "found no containers: do they belong to another user?"
metrics:
  containers: 0.0
  running: 0.0
