state: crit
summary: "nas: the newest backup is empty: is everything mounted?"
