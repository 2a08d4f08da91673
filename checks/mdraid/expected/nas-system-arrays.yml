state: ok
summary: 3 arrays, no device missing
