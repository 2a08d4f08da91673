state: crit
summary: "cannot resolve new names (no answer): check its upstream servers"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: agrees on 4 local names
