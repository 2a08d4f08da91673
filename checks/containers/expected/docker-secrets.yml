state: crit
summary: "tunnel: unhealthy"
