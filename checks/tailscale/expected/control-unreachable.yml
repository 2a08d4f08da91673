state: crit
summary: not connected to the coordination server
items:
  - name: store1
    state: ok
    text: online
