state: ok
summary: "cluster logs is green, 3 nodes, all disks below the watermarks"
items:
  - name: es1
    state: ok
    text: "disk 40% full"
  - name: es2
    state: ok
    text: "disk 45% full"
  - name: es3
    state: ok
    text: "disk 42% full"
metrics:
  unassigned: 0.0
  nodes: 3.0
  pending_tasks: 0.0
  disk es1: 0.4
  disk es2: 0.44999999999999996
  disk es3: 0.42000000000000004
