state: warn
summary: "cron.service: running, but not enabled: it will not start at boot"
items:
  - name: cron.service
    state: warn
    text: "running, but not enabled: it will not start at boot"
  - name: dbus.service
    state: ok
    text: running
  - name: nginx.service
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
valid_until: "2026-11-23T06:11:15Z"
