state: crit
summary: Plex answers HTTP 502 (this check is untested)
