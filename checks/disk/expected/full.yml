state: warn
summary: "/mnt/full: 87% full, 4.1 MiB left"
items:
  - name: /
    state: ok
    text: "19% full, 77.9 GiB left"
  - name: /mnt/full
    state: warn
    text: "87% full, 4.1 MiB left"
metrics:
  disk /: 0.18573655861274485
  disk /mnt/full: 0.8742769342010123
  free /: 83661725696.0
  free /mnt/full: 4273152.0
  inodes /: 0.028915107250213623
  inodes /mnt/full: 0.15
