state: unknown
summary: "readiness, liveness: cannot be read: the curl config file cannot be read"
