state: crit
summary: the Network application answers HTTP 503 (this check is untested)
