state: unknown
summary: "host: cannot be read: line 1: host:1:3: invalid token near 'Out'"
