state: crit
summary: "/srv/restic: the repository is damaged: 1 pack, first 2af741347b. Write nothing to it"
metrics:
  snapshots: 2.0
  damaged_packs: 1.0
