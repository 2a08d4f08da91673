state: crit
summary: "cron.service: must run, but is inactive (dead); backup-agent.service: must run, but is not installed"
items:
  - name: cron.service
    state: crit
    text: "must run, but is inactive (dead)"
  - name: backup-agent.service
    state: crit
    text: "must run, but is not installed"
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
valid_until: "2026-11-23T02:51:43Z"
