state: ok
summary: 1 pool, ONLINE
