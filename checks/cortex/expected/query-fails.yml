state: crit
summary: the server answers HTTP 500
