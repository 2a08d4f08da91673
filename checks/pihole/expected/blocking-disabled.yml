state: warn
summary: blocking is disabled
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: agrees on 4 local names
