state: warn
summary: "the cluster is yellow: 20 shards are unassigned"
items:
  - name: es1
    state: ok
    text: "disk 40% full"
metrics:
  unassigned: 20.0
  nodes: 1.0
  pending_tasks: 0.0
  disk es1: 0.4
