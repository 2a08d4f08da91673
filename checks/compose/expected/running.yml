state: ok
summary: "2 projects running"
items:
  - name: home
    state: ok
    text: 3 running
  - name: media
    state: ok
    text: "1 exited, 2 running"
metrics:
  projects: 2.0
  running: 5.0
