state: crit
summary: 'memory: all processes waited more than 40% of the time'
