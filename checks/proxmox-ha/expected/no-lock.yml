state: crit
summary: "vm:102: its guest does not exist; lrm pve1: has resources, but not its lock"
items:
  - name: lrm pve1
    state: warn
    text: "has resources, but not its lock"
  - name: "vm:101"
    state: ok
    text: "starting, on pve1"
  - name: "vm:102"
    state: crit
    text: its guest does not exist
