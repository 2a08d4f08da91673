state: warn
summary: "tailscaled reports: no connection to the relay server"
items:
  - name: nas
    state: ok
    text: online
  - name: backup
    state: ok
    text: online
metrics:
  online: 2.0
  key: 8566200.0
