state: ok
summary: "3 snapshots in 1 set, the newest of each less than 26 h old"
