state: crit
summary: 'md0: degraded, 3 of 4 devices'
