state: crit
summary: "memory: all processes waited more than 40% of the time"
items:
  - name: cpu
    state: ok
    text: "below 80%"
  - name: memory
    state: crit
    text: "all processes waited more than 40% of the time"
  - name: disk
    state: ok
    text: "below 40%"
metrics:
  cpu: 0.021
  memory: 0.48200000000000004
  disk: 0.05
