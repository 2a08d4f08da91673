state: warn
summary: "10.213.118.13: answers differently for a.home"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: "10.213.118.13"
    state: warn
    text: answers differently for a.home
