state: ok
summary: 1 timer as in the reference
