state: ok
summary: 2 arrays, no device missing
