state: warn
summary: "/mnt/full: 89% of the inodes used"
items:
  - name: /
    state: ok
    text: "19% of 252 GiB used"
  - name: /mnt/full
    state: ok
    text: "0% of 35.2 MiB used"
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
