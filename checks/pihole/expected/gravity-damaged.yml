state: warn
summary: "cannot read its block lists from gravity.db: run pihole -g"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: agrees on 4 local names
