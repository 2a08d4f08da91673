state: warn
summary: "2 of 3 votes; it has quorum, but survives no further loss: without node1 or node2 it stops; the quorum device gives no vote to node1 (no vote cast), node2 (no vote cast); the quorum device has no vote"
items:
  - name: node1
    state: warn
    text: "member; quorum device: no vote cast"
  - name: node2
    state: warn
    text: "member; quorum device: no vote cast"
  - name: qdevice
    state: warn
    text: "0 votes"
metrics:
  votes: 2.0
  spare: 0.0
  own_votes: 1.0
