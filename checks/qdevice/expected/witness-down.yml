state: warn
summary: "the witness 10.213.83.13:5403 cannot be reached (Connect failed); one more loss and the cluster stops: 2 votes, 2 needed"
items:
  - name: "10.213.83.13:5403"
    state: warn
    text: "Connect failed, no vote"
metrics:
  connected: 0.0
  spare: 0.0
columns:
  "10.213.83.13:5403": {id: qdevice/10.213.83.11, votes: 0}
