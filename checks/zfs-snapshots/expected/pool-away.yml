state: ok
summary: "3 snapshots of 2 datasets, the newest of each less than 26 h old"
