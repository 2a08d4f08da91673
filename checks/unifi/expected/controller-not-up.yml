state: crit
summary: the Network application is not up (this check is untested)
