state: ok
summary: running and blocking (lists from 2027-01-01)
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: "10.213.118.13"
    state: ok
    text: agrees on 2 local names
