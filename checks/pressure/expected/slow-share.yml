state: crit
summary: 'disk: all processes waited more than 80% of the time'
