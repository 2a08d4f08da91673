state: warn
summary: "HA is disarmed: the guests of a failed node will not be recovered"
items:
  - name: lrm node1
    state: ok
    text: disarmed
  - name: lrm node2
    state: ok
    text: disarmed
  - name: ct:102
    state: ok
    text: not managed while HA is disarmed, on node1
