state: warn
summary: "HA is disarmed: the guests of a failed node will not be recovered; lrm pve1: disarm mode"
items:
  - name: lrm pve1
    state: warn
    text: disarm mode
