state: ok
summary: "13 snapshots of 2 groups, the newest of each less than 7 days old, 0 verified"
