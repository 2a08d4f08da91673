state: warn
summary: "/mnt/full: 89% of the inodes used"
items:
  - name: /
    state: ok
    text: "19% full, 77.9 GiB left"
  - name: /mnt/full
    state: ok
    text: "0% full, 32.4 MiB left"
  - name: /mnt/full
    state: warn
    text: "89% of the inodes used"
metrics:
  disk /: 0.18573895054742814
  disk /mnt/full: 0.0004217883827428296
  free /: 83661479936.0
  free /mnt/full: 33974272.0
  inodes /: 0.028915345668792725
  inodes /mnt/full: 0.8875
