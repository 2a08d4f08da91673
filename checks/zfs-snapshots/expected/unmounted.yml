state: crit
summary: "tank/data: the dataset is empty and not mounted, so its snapshots save nothing"
