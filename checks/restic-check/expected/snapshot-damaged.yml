state: crit
summary: "/srv/restic: the repository is damaged. Write nothing to it"
metrics:
  snapshots: 2.0
  damaged_packs: 0.0
