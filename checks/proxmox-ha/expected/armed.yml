state: ok
summary: "1 resource on 2 nodes, none in error"
items:
  - name: lrm node1
    state: ok
    text: active
  - name: lrm node2
    state: ok
    text: idle
  - name: ct:102
    state: ok
    text: started, on node1
