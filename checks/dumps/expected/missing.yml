state: crit
summary: "/srv/dumps: the directory is missing: is its disk mounted?"
