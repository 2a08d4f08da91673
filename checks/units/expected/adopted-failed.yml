state: crit
summary: "nginx.service: failed"
items:
  - name: nginx.service
    state: crit
    text: failed
  - name: cron.service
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
  failed: 1.0
  flapping: 0.0
valid_until: "2026-12-02T08:00:00Z"
