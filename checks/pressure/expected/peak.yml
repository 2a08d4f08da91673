state: ok
summary: "no long waits for CPU, memory or disk"
items:
  - name: cpu
    state: ok
    text: "below 80%"
  - name: memory
    state: ok
    text: "below 10%"
  - name: disk
    state: ok
    text: "below 40%"
metrics:
  cpu: 0.971
  memory: 0.0
  disk: 0.0
