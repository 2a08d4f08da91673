state: warn
summary: "proxy: has stopped: start it or remove it; wiki: has stopped: start it or remove it"
items:
  - name: proxy
    state: warn
    text: "has stopped: start it or remove it"
  - name: wiki
    state: warn
    text: "has stopped: start it or remove it"
  - name: dump
    state: ok
    text: exited (0)
  - name: mail
    state: ok
    text: running
metrics:
  containers: 4.0
  running: 1.0
