state: ok
summary: "3 of 3 votes; survives the loss of any one of node1, node2, the quorum device"
items:
  - name: node1
    state: ok
    text: "member"
  - name: node2
    state: ok
    text: "member"
  - name: qdevice
    state: ok
    text: "1 vote"
metrics:
  votes: 3.0
  spare: 1.0
  own_votes: 1.0
columns:
  node1: {id: node/10.213.91.11, votes: 1, reboot: safe}
  node2: {id: node/10.213.91.12, votes: 1, reboot: safe}
  qdevice: {id: qdevice/10.213.91.11, votes: 1, reboot: safe}
