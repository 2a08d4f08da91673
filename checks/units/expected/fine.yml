state: ok
summary: none of 62 services failed
items:
  - name: cron.service
    state: ok
    text: active (running)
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
valid_until: "2026-11-23T06:11:08Z"
columns:
  cron.service: {boot: enabled, started: 1795327219}
  nginx.service: {boot: enabled, started: 1795327219}
  dbus.service: {boot: static, started: 1795327219}
