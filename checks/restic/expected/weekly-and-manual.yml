state: ok
summary: "5 snapshots in 1 set, the newest of each less than 7 days old"
