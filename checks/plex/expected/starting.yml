state: warn
summary: Plex is starting or under maintenance (this check is untested)
