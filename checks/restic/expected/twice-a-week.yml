state: ok
summary: "5 snapshots in 1 set, the newest of each less than 4 days old"
