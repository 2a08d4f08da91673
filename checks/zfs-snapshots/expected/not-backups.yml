state: ok
summary: "4 snapshots of 1 dataset, the newest of each less than 26 h old"
