state: unknown
summary: "health, info: cannot be read: the curl config file cannot be read"
