state: crit
summary: "store1: offline"
items:
  - name: store1
    state: crit
    text: offline
