state: ok
summary: "4 containers, none unhealthy or restarting"
columns:
  paperless: {up: 1793400000, cpu: 0.5}
