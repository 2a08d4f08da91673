state: crit
summary: "home: 1 restarting, 1 running; home-app-1: restarting; home-db-1: running, unhealthy"
items:
  - name: home
    state: crit
    text: "1 restarting, 1 running"
  - name: home-app-1
    state: crit
    text: restarting
  - name: home-db-1
    state: crit
    text: "running, unhealthy"
metrics:
  projects: 1.0
  running: 1.0
