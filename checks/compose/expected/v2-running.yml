state: ok
summary: "1 project running"
items:
  - name: home
    state: ok
    text: 2 running
  - name: home-app-1
    state: ok
    text: running
  - name: home-db-1
    state: ok
    text: "running, healthy"
metrics:
  projects: 1.0
  running: 2.0
columns:
  home: {image: (whole project), project: home}
  home-db-1: {id: /home-db-1, image: "busybox:1", project: home}
