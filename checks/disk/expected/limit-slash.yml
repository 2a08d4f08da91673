state: crit
summary: '/data: 70% full, 300 KiB left'
