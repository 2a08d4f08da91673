state: ok
summary: "connected to 10.213.83.13:5403, with its vote; survives one loss"
items:
  - name: "10.213.83.13:5403"
    state: ok
    text: "Connected, vote cast"
metrics:
  connected: 1.0
  spare: 1.0
columns:
  "10.213.83.13:5403": {id: qdevice/10.213.83.11, votes: 1}
