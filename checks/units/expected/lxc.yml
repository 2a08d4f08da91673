state: crit
summary: 'srv-data.mount: failed'
