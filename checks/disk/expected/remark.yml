state: ok
summary: "the fullest disk is /: 12% of 17 GiB used"
items:
  - name: /
    state: ok
    text: "12% of 17 GiB used"
metrics:
  disk /: 0.1194134517274086
  free /: 16062803968.0
  inodes /: 0.09040901821721596
