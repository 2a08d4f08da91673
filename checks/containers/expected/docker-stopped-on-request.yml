state: ok
summary: "1 container, none unhealthy or restarting"
