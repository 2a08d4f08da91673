state: ok
summary: "3 resources on 2 nodes, none in error"
items:
  - name: lrm pve1
    state: ok
    text: active
  - name: lrm pve2
    state: ok
    text: idle
  - name: "vm:101"
    state: ok
    text: "started, on pve1"
  - name: "ct:200"
    state: ok
    text: "started, on pve1"
  - name: "vm:300"
    state: ok
    text: "stopped, on pve2"
metrics:
  resources: 3.0
columns:
  "vm:101": {id: guest/101, ha: started}
  "ct:200": {id: guest/200, ha: started}
  "vm:300": {id: guest/300, ha: stopped}
