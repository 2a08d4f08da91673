state: ok
summary: "the fullest disk is /: 40% full, 60 GiB left"
items:
  - name: /
    state: ok
    text: "40% full, 60 GiB left"
metrics:
  disk /: 0.4
  free /: 64424509440.0
  inodes /: 0.05
