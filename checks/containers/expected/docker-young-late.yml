state: ok
summary: 2 containers, none unhealthy or restarting
