state: crit
summary: "es2: disk 91% full, above the high watermark: shards are moved away; es3: disk 96% full, above the flood stage: indices are read-only; es1: disk 87% full, above the low watermark: no new shards"
items:
  - name: es1
    state: warn
    text: "disk 87% full, above the low watermark: no new shards"
  - name: es2
    state: crit
    text: "disk 91% full, above the high watermark: shards are moved away"
  - name: es3
    state: crit
    text: "disk 96% full, above the flood stage: indices are read-only"
metrics:
  unassigned: 0.0
  nodes: 3.0
  pending_tasks: 0.0
  disk es1: 0.87
  disk es2: 0.91
  disk es3: 0.96
