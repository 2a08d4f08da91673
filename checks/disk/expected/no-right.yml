state: unknown
summary: "df skipped a file system: /usr/bin/df: /srv/backup: Permission denied"
items:
  - name: /
    state: ok
    text: "19% full, 78 GiB left"
metrics:
  disk /: 0.18526598532938754
  free /: 83710074880.0
  inodes /: 0.028846919536590576
