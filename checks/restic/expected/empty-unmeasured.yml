state: crit
summary: "nas:/etc: the newest backup is empty: is everything mounted?"
