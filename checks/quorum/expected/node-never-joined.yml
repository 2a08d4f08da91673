state: warn
summary: "pve3 in corosync.conf is not a member, and its vote is not expected"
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
