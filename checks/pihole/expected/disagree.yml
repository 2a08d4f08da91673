state: warn
summary: "store1: answers differently for files.home.example, nas.home.example"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: store1
    state: warn
    text: "answers differently for files.home.example, nas.home.example"
