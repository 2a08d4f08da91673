state: warn
summary: "proxy: was running, and has been removed"
items:
  - name: mail
    state: ok
    text: running
  - name: proxy
    state: warn
    text: was running, and has been removed
metrics:
  containers: 1.0
  running: 1.0
