state: ok
summary: "the fullest disk is /: 19% full, 78 GiB left"
items:
  - name: /
    state: ok
    text: "19% full, 78 GiB left"
metrics:
  disk /: 0.18526598532938754
  free /: 83710074880.0
  inodes /: 0.028846919536590576
columns:
  /: {used: 0.185265985329388, free: 83710074880}
host_columns:
  disk: {value: 0.185265985329388, text: /}
