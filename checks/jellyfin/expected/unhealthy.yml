state: crit
summary: "Jellyfin is unhealthy: it failed to start, or its database does not answer"
