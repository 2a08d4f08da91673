state: warn
summary: "HA is disarmed: the guests of a failed node will not be recovered"
items:
  - name: lrm pve1
    state: ok
    text: disarmed
  - name: vm:101
    state: ok
    text: not managed while HA is disarmed, on pve1
