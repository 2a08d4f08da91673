state: ok
summary: "3 of 3 votes; survives the loss of any one of pve1, pve2, pve3"
items:
  - name: pve1
    state: ok
    text: "member"
  - name: pve2
    state: ok
    text: "member"
  - name: pve3
    state: ok
    text: "member"
  - name: qdevice
    state: ok
    text: "removed; this row goes when corosync is restarted on each node"
metrics:
  votes: 3.0
  spare: 1.0
  own_votes: 1.0
