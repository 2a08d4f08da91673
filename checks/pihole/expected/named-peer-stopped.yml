state: crit
summary: "10.213.118.13: does not answer"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: "10.213.118.13"
    state: crit
    text: does not answer
