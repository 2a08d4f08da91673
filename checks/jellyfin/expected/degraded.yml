state: warn
summary: Jellyfin is starting
