state: warn
summary: "2 of 3 votes; it has quorum, but survives no further loss: without pve1 or pve2 it stops; the quorum device gives no vote to pve1 (daemon hangs), pve2 (daemon hangs); the quorum device has no vote"
items:
  - name: pve1
    state: warn
    text: "member; quorum device: daemon hangs"
  - name: pve2
    state: warn
    text: "member; quorum device: daemon hangs"
  - name: qdevice
    state: warn
    text: "0 votes"
metrics:
  votes: 2.0
  spare: 0.0
  own_votes: 1.0
