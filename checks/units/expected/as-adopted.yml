state: ok
summary: none of 7 services failed
items:
  - name: cron.service
    state: ok
    text: running
  - name: nginx.service
    state: ok
    text: running
  - name: docker.service
    state: ok
    text: running
  - name: anacron.service
    state: ok
    text: running
  - name: dbus.service
    state: ok
    text: running
metrics:
  failed: 0.0
  flapping: 0.0
valid_until: "2026-12-02T08:00:00Z"
columns:
  cron.service: {boot: enabled, started: 1796104819}
  nginx.service: {boot: enabled, started: 1796104819}
  docker.service: {boot: enabled, started: 1796104819}
