state: warn
summary: "does not block any listed name: enable its block lists and the group Default"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: agrees on 4 local names
