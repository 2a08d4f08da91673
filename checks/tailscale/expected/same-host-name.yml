state: crit
summary: "nas: offline"
items:
  - name: nas
    state: crit
    text: offline
