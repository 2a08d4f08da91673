state: warn
summary: "2 of 3 votes, missing node2; it has quorum, but survives no further loss: without node1 or the quorum device it stops"
items:
  - name: node1
    state: ok
    text: "member"
  - name: node2
    state: warn
    text: not a member
  - name: qdevice
    state: ok
    text: "1 vote"
metrics:
  votes: 2.0
  spare: 0.0
  own_votes: 1.0
columns:
  node1: {id: node/10.213.91.11, votes: 1, reboot: loses quorum}
  node2: {id: node/10.213.91.12}
  qdevice: {id: qdevice/10.213.91.11, votes: 1, reboot: loses quorum}
