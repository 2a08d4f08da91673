state: crit
summary: "/srv/restic: nothing can be restored: the directory data/ of the repository is missing or empty"
items:
  - name: /srv/restic
    state: crit
    text: "nothing can be restored: the directory data/ of the repository is missing or empty"
  - name: "store1:/srv/data"
    state: ok
    text: "newest is from 2026-11-22T02:51:33Z"
metrics:
  snapshots: 2.0
  age: 1.0
