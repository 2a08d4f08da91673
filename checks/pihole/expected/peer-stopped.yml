state: ok
summary: running and blocking (lists from 2027-01-01)
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: "not compared, since it does not answer the bastion"
