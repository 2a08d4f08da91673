state: ok
summary: "13 snapshots in 2 sets, the newest of each less than 7 days old"
