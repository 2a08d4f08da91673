state: unknown
summary: "health: cannot be read: the curl config file cannot be read"
