state: crit
summary: "home-db-1: running, unhealthy; home-worker-1: exited (4)"
items:
  - name: home
    state: ok
    text: "2 exited, 1 running"
  - name: home-db-1
    state: crit
    text: "running, unhealthy"
  - name: home-migrate-1
    state: ok
    text: exited (0)
  - name: home-worker-1
    state: warn
    text: exited (4)
metrics:
  projects: 1.0
  running: 1.0
columns:
  home-db-1: {project: home}
