state: crit
summary: "the snapshots cannot be found: The ZFS modules cannot be auto-loaded."
