state: crit
summary: "cron.service: must run, but is masked"
items:
  - name: cron.service
    state: crit
    text: "must run, but is masked"
  - name: nginx.service
    state: ok
    text: active (running)
  - name: dbus.service
    state: ok
    text: running
  - name: ssh.service
    state: ok
    text: running
  - name: systemd-journald.service
    state: ok
    text: running
  - name: systemd-logind.service
    state: ok
    text: running
  - name: systemd-networkd.service
    state: ok
    text: running
metrics:
  failed: 0.0
  flapping: 0.0
valid_until: "2026-11-23T06:12:01Z"
