state: unknown
summary: corosync-quorumtool lists only 1 of 2 members
items:
  - name: node1
    state: ok
    text: "member"
metrics:
  votes: 3.0
  spare: 1.0
  own_votes: 1.0
