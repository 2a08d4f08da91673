state: crit
summary: "cannot find the backups: client error (Connect)"
