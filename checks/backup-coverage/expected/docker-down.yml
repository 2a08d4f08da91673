state: ok
summary: no database, volume or bind mount has data
