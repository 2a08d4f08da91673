state: crit
summary: "upload.service: failed; flappy.service: keeps crashing and restarting; cron.service: running, but not enabled: it will not start at boot"
items:
  - name: upload.service
    state: crit
    text: failed
  - name: flappy.service
    state: crit
    text: keeps crashing and restarting
  - name: cron.service
    state: warn
    text: "running, but not enabled: it will not start at boot"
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
  failed: 1.0
  flapping: 1.0
valid_until: "2026-11-23T06:11:15Z"
columns:
  upload.service: {boot: static, started: 1795327868}
  flappy.service: {boot: disabled, started: 1795327874}
  cron.service: {boot: disabled, started: 1795327219}
