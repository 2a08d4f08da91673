state: warn
summary: "/srv/restic: the newest backup has no file to restore: is everything mounted?"
