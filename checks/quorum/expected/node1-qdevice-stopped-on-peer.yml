state: warn
summary: the quorum device gives no vote to node2 (daemon not running)
items:
  - name: node1
    state: ok
    text: "member"
  - name: node2
    state: warn
    text: "member; quorum device: daemon not running"
  - name: qdevice
    state: ok
    text: "1 vote"
metrics:
  votes: 3.0
  spare: 1.0
  own_votes: 1.0
columns:
  node1: {id: node/10.213.91.11, votes: 1, reboot: loses quorum}
  node2: {id: node/10.213.91.12, votes: 1, reboot: safe}
  qdevice: {id: qdevice/10.213.91.11, votes: 1, reboot: safe}
