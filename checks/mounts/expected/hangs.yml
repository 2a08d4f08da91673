state: crit
summary: "/mnt/music: does not work: Stale file handle; /mnt/old films: hangs: it does not answer"
items:
  - name: /mnt/music
    state: crit
    text: "does not work: Stale file handle"
  - name: /mnt/old films
    state: crit
    text: "hangs: it does not answer"
metrics:
  mounts: 3.0
