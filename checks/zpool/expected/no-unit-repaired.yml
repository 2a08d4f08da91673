state: warn
summary: 'tank: the last scrub had to repair data'
