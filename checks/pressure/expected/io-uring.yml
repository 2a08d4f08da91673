state: ok
summary: no long waits for CPU, memory or disk
