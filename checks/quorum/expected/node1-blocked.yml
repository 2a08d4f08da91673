state: crit
summary: "NO QUORUM: 1 of 3 votes, 2 needed: the cluster has stopped; the quorum device gives no vote to node1 (no vote cast); the quorum device has no vote"
items:
  - name: node1
    state: warn
    text: "member; quorum device: no vote cast"
  - name: node2
    state: warn
    text: not a member
  - name: qdevice
    state: warn
    text: "0 votes"
metrics:
  votes: 1.0
  spare: -1.0
  own_votes: 1.0
columns:
  node1: {id: node/10.213.91.11, votes: 1}
  node2: {id: node/10.213.91.12}
  qdevice: {id: qdevice/10.213.91.11, votes: 0}
