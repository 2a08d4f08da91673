state: crit
summary: "queue: restart loop: newly started at every run"
items:
  - name: queue
    state: crit
    text: "restart loop: newly started at every run"
  - name: web
    state: ok
    text: "running, healthy"
metrics:
  containers: 2.0
  running: 2.0
