state: warn
summary: "2 of 3 votes, missing pve3; it has quorum, but survives no further loss: without pve1 or pve2 it stops"
items:
  - name: pve1
    state: ok
    text: "member"
  - name: pve2
    state: ok
    text: "member"
  - name: pve3
    state: warn
    text: not a member
metrics:
  votes: 2.0
  spare: 0.0
  own_votes: 1.0
