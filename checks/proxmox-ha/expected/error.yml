state: crit
summary: "lrm pve2: lost its lock and will be fenced; vm:101: in error: HA no longer manages it, on pve1; vm:301: waiting for a node to run on (recovery), on pve2; ct:200: stopped, but should run, on pve1; and 1 more"
items:
  - name: lrm pve1
    state: ok
    text: active
  - name: lrm pve2
    state: crit
    text: lost its lock and will be fenced
  - name: "vm:101"
    state: crit
    text: "in error: HA no longer manages it, on pve1"
  - name: "ct:200"
    state: warn
    text: "stopped, but should run, on pve1"
  - name: "vm:300"
    state: warn
    text: "frozen while its node restarts, on pve2"
  - name: "vm:301"
    state: crit
    text: "waiting for a node to run on (recovery), on pve2"
metrics:
  resources: 4.0
columns:
  "vm:101": {id: guest/101, ha: error}
  "ct:200": {id: guest/200, ha: stopped}
  "vm:300": {id: guest/300, ha: freeze}
  "vm:301": {id: guest/301, ha: recovery}
