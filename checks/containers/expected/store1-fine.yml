state: ok
summary: "2 containers, none unhealthy or restarting"
items:
  - name: web
    state: ok
    text: "running, healthy"
  - name: queue
    state: ok
    text: running
metrics:
  containers: 2.0
  running: 2.0
columns:
  web: {up: 1795314465, image: "busybox:1"}
