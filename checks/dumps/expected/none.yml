state: crit
summary: "/srv/dumps: the directory has no dumps or archives"
