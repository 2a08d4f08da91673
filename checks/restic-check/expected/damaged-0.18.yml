state: crit
summary: "/srv/restic: the repository is damaged: 1 pack, first 31f2dd96f1. Write nothing to it"
metrics:
  snapshots: 1.0
  damaged_packs: 1.0
