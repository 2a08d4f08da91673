state: warn
summary: "disk: all processes waited more than 40% of the time"
items:
  - name: cpu
    state: ok
    text: "below 80%"
  - name: memory
    state: ok
    text: "below 10%"
  - name: disk
    state: warn
    text: "all processes waited more than 40% of the time"
metrics:
  cpu: 0.021
  memory: 0.0
  disk: 0.512
