state: crit
summary: "/srv/media: 96% full, 614.4 GiB left; /srv/photos: 89% full, 921.6 GiB left"
items:
  - name: /
    state: ok
    text: "40% full, 60 GiB left"
  - name: /srv/media
    state: crit
    text: "96% full, 614.4 GiB left"
  - name: /srv/photos
    state: warn
    text: "89% full, 921.6 GiB left"
metrics:
  disk /: 0.4
  disk /srv/media: 0.9624999999650754
  disk /srv/photos: 0.8874999999534339
  free /: 64424509440.0
  free /srv/media: 659706977280.0
  free /srv/photos: 989560465408.0
  inodes /: 0.05
  inodes /srv/media: 0.05
  inodes /srv/photos: 0.05
