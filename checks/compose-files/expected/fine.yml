state: ok
summary: no secrets in 1 compose file
