state: warn
summary: no container is running
items:
  - name: proxy
    state: ok
    text: exited (0)
  - name: wiki
    state: ok
    text: stopped
metrics:
  containers: 2.0
  running: 0.0
