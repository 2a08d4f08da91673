state: ok
summary: "1 node ready, 3 services running, can lose no manager"
items:
  - name: node vm
    state: ok
    text: "Ready, Leader"
  - name: api
    state: ok
    text: "2/2"
  - name: glob
    state: ok
    text: "1/1"
  - name: job
    state: ok
    text: "0/1 (1/1 completed)"
metrics:
  nodes_ready: 1.0
  services_short: 0.0
columns:
  api: {image: "busybox:1"}
