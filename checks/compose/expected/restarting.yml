state: crit
summary: "home: 1 exited, 1 restarting, 2 running; media: 2 exited"
items:
  - name: home
    state: crit
    text: "1 exited, 1 restarting, 2 running"
  - name: media
    state: warn
    text: 2 exited
metrics:
  projects: 2.0
  running: 2.0
