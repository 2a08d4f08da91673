state: ok
summary: "the fullest disk is /: 12% full, 15 GiB left"
items:
  - name: /
    state: ok
    text: "12% full, 15 GiB left"
metrics:
  disk /: 0.1194134517274086
  free /: 16062803968.0
  inodes /: 0.09040901821721596
