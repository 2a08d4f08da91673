state: crit
summary: "store1: online, but does not answer a ping through the tailnet"
items:
  - name: store1
    state: crit
    text: "online, but does not answer a ping through the tailnet"
