state: ok
summary: 0 projects running
metrics:
  projects: 0.0
  running: 0.0
