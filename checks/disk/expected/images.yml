state: ok
summary: "the fullest disk is /srv/my data: 28% of 1.8 TiB used"
items:
  - name: /
    state: ok
    text: "2% of 58.4 MiB used"
  - name: /srv/my data
    state: ok
    text: "28% of 1.8 TiB used"
metrics:
  disk /: 0.021789031323939684
  disk /srv/my data: 0.2777777777777778
  free /: 56729600.0
  free /srv/my data: 1395864371200.0
  inodes /: 0.03333333333333333
