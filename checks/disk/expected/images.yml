state: ok
summary: "the fullest disk is /srv/my data: 28% full, 1.3 TiB left"
items:
  - name: /
    state: ok
    text: "2% full, 54.1 MiB left"
  - name: /srv/my data
    state: ok
    text: "28% full, 1.3 TiB left"
metrics:
  disk /: 0.021789031323939684
  disk /srv/my data: 0.2777777777777778
  free /: 56729600.0
  free /srv/my data: 1395864371200.0
  inodes /: 0.03333333333333333
