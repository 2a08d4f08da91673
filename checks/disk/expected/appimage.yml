state: ok
summary: "the fullest disk is /: 40% of 100 GiB used"
items:
  - name: /
    state: ok
    text: "40% of 100 GiB used"
metrics:
  disk /: 0.4
  free /: 64424509440.0
  inodes /: 0.05
