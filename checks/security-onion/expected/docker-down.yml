state: crit
summary: Docker does not answer
