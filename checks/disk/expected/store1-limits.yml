state: warn
summary: "/: 19% full, 78 GiB left"
items:
  - name: /
    state: warn
    text: "19% full, 78 GiB left"
metrics:
  disk /: 0.18526662317863643
  free /: 83710009344.0
  inodes /: 0.02885293960571289
