state: warn
summary: "does not block ads2.example.net: enable its block lists and the group Default"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: ok
    text: agrees on 4 local names
