state: crit
summary: 'md9: degraded, 2 of 3 devices'
