state: crit
summary: "not running: crashy, hungry; hungry: killed: out of memory; crashy: restart loop: restarted 3 times since the last run; db: unhealthy; and 3 more"
items:
  - name: hungry
    state: crit
    text: "killed: out of memory"
  - name: sock
    state: ok
    text: running
  - name: failed
    state: warn
    text: exited with status 4
  - name: never
    state: warn
    text: "created, but never started"
  - name: paused1
    state: warn
    text: paused
  - name: oneshot
    state: ok
    text: exited (0)
  - name: crashy
    state: crit
    text: "restart loop: restarted 3 times since the last run"
  - name: db
    state: crit
    text: unhealthy
  - name: queue
    state: ok
    text: running
  - name: web
    state: ok
    text: "running, healthy"
columns:
  hungry:
    id: /hungry
    restarts: 0
    image: "busybox:1"
  sock:
    id: /sock
    up: 1795327563
    restarts: 0
    image: "busybox:1"
  failed:
    id: /failed
    image: "busybox:1"
  never:
    id: /never
    image: "busybox:1"
  paused1:
    id: /paused1
    image: "busybox:1"
  oneshot:
    id: /oneshot
    image: "busybox:1"
  crashy:
    id: /crashy
    restarts: 7
    image: "busybox:1"
  db:
    id: /db
    up: 1795327561
    restarts: 0
    image: "busybox:1"
  queue:
    id: /queue
    up: 1795327557
    image: "busybox:1"
  web:
    id: /web
    up: 1795327557
    image: "busybox:1"
metrics:
  containers: 10.0
  running: 4.0
  restarts hungry: 0.0
  restarts sock: 0.0
  restarts crashy: 7.0
  restarts db: 0.0
