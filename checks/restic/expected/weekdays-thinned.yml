state: ok
summary: "8 snapshots in 1 set, the newest of each less than 3 days old"
